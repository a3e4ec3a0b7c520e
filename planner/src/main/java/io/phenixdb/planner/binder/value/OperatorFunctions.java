package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.logical.type.CastContext;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/**
 * The functions behind PostgreSQL's operators, such as {@code int4pl} and {@code texteq}.
 * Stateless.
 */
final class OperatorFunctions {

  private static final Map<String, DataType> NUMBERS =
      Map.of(
          "INT2", DataType.SMALLINT,
          "INT4", DataType.INTEGER,
          "INT8", DataType.BIGINT,
          "FLOAT4", DataType.REAL,
          "FLOAT8", DataType.DOUBLE);
  private static final Map<String, String> ARITHMETIC =
      Map.of("PL", "+", "MI", "-", "MUL", "*", "DIV", "/");
  private static final Map<String, String> OF_NUMERICS =
      Map.of("ADD", "+", "SUB", "-", "MUL", "*", "DIV", "/");
  private static final Map<String, String> RANGE_RELATIONS =
      Map.of(
          "CONTAINS", "@>", "CONTAINED_BY", "<@", "OVERLAPS", "&&", "BEFORE", "<<", "AFTER", ">>");
  private static final Map<String, SqlKind> COMPARISONS =
      Map.of(
          "EQ", SqlKind.EQUALS,
          "NE", SqlKind.NOT_EQUALS,
          "LT", SqlKind.LESS_THAN,
          "LE", SqlKind.LESS_THAN_OR_EQUAL,
          "GT", SqlKind.GREATER_THAN,
          "GE", SqlKind.GREATER_THAN_OR_EQUAL);

  private OperatorFunctions() {}

  static void addTo(Map<String, Form> forms) {
    NUMBERS.forEach((prefix, type) -> {
      ARITHMETIC.forEach((suffix, symbol) -> forms.put(prefix + suffix, operator(symbol, type)));
      addComparisons(forms, prefix, type);
    });
    OF_NUMERICS.forEach(
        (suffix, symbol) -> forms.put("NUMERIC_" + suffix, operator(symbol, DataType.NUMERIC)));
    addComparisons(forms, "NUMERIC_", DataType.NUMERIC);
    addComparisons(forms, "BOOL", DataType.BOOLEAN);
    addComparisons(forms, "TEXT_", DataType.VARCHAR);
    forms.put("TEXTEQ", forms.remove("TEXT_EQ"));
    forms.put("TEXTNE", forms.remove("TEXT_NE"));
    addRangeOperators(forms);
    forms.put("TEXTCAT", operator("||", DataType.VARCHAR));
    forms.put("INT4INC", increment(DataType.INTEGER));
    forms.put("INT8INC", increment(DataType.BIGINT));
    forms.put("NUMERIC_INC", increment(DataType.NUMERIC));
  }

  private static void addRangeOperators(Map<String, Form> forms) {
    Map<String, String> symbols =
        new HashMap<>(Map.of("RANGE_MINUS", "-", "RANGE_UNION", "+", "RANGE_INTERSECT", "*"));
    RANGE_RELATIONS.forEach((relation, symbol) -> {
      for (String name :
          List.of(
              "RANGE_%s",
              "RANGE_%s_MULTIRANGE", "MULTIRANGE_%s_RANGE", "MULTIRANGE_%s_MULTIRANGE")) {
        symbols.put(name.formatted(relation), symbol);
      }
    });
    for (String kind : List.of("RANGE", "MULTIRANGE")) {
      symbols.put(kind + "_CONTAINS_ELEM", "@>");
      symbols.put("ELEM_CONTAINED_BY_" + kind, "<@");
    }
    symbols.forEach((name, symbol) -> forms.put(name, rangeOperator(symbol)));
  }

  private static Form rangeOperator(String symbol) {
    return Form.of(
        2,
        (functions, call) -> {
          if (!holdsRanges(call.type(0)) && !holdsRanges(call.type(1))) {
            throw call.undefined();
          }
          return functions.call(call.renamed(symbol));
        });
  }

  private static boolean holdsRanges(DataType type) {
    return type.extension() instanceof ExtendedKind kind
        && (kind.boundType() != null || kind.rangeType() != null);
  }

  private static Form operator(String symbol, DataType type) {
    return Form.of(
        2,
        (functions, call) ->
            functions.call(
                call.to(
                    symbol, operand(functions, call, 0, type), operand(functions, call, 1, type))));
  }

  private static void addComparisons(Map<String, Form> forms, String prefix, DataType type) {
    COMPARISONS.forEach((suffix, kind) ->
        forms.put(
            prefix + suffix,
            Form.of(
                2,
                (functions, call) ->
                    new Comparisons(functions.coercion())
                        .compare(
                            kind,
                            operand(functions, call, 0, type),
                            operand(functions, call, 1, type),
                            call.place()))));
  }

  private static RexNode operand(Functions functions, Call call, int index, DataType type) {
    if (!Expressions.isFlexible(call.get(index))
        && !CastContext.IMPLICIT.allows(Casts.context(call.type(index), type))) {
      throw call.undefined();
    }
    return functions.coercion().convert(call.get(index), type);
  }

  private static Form increment(DataType type) {
    return Form.of(
        1,
        (functions, call) ->
            functions.call(
                call.to("+", operand(functions, call, 0, type), functions.make().integer(1))));
  }
}
