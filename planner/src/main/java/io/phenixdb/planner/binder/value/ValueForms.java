package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.logical.type.CastContext;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.planner.logical.type.ZeroBasedSqlType;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Conditional functions, and functions of text and numbers that expand to other functions.
 * Stateless.
 */
final class ValueForms {
  /** The significant digits that PostgreSQL shows. */
  private static final int REAL_DIGITS = 6;

  private static final int DOUBLE_DIGITS = 15;

  private ValueForms() {}

  static void addTo(Map<String, Form> forms) {
    forms.put(
        "COALESCE",
        (functions, call) ->
            call.size() == 0 ? null : functions.make().coalesce(unified(functions, call)));
    forms.put("GREATEST", (functions, call) -> extreme(functions, call, ValueFunction.GREATEST));
    forms.put("LEAST", (functions, call) -> extreme(functions, call, ValueFunction.LEAST));
    forms.put("NULLIF", Form.of(2, ValueForms::nullIf));
    forms.put("TRIM", Form.of(3, ValueForms::trim));
    forms.put(
        "STRPOS",
        Form.of(
            2, (functions, call) -> functions.call(call.to("POSITION", call.get(1), call.get(0)))));
    forms.put("SUBSTRING", ValueForms::substring);
    forms.put(
        "BIT_LENGTH",
        Form.of(
            1,
            (functions, call) ->
                Casts.context(call.type(0), DataType.VARBIT) == CastContext.IMPLICIT
                        && !Expressions.isFlexible(call.get(0))
                    ? null
                    : functions.call(
                        call.to(
                            "*",
                            functions.declared(call.renamed("OCTET_LENGTH")),
                            functions.make().integer(Byte.SIZE)))));
    forms.put("OCTET_LENGTH", Form.of(1, ValueForms::octetsWithPadding));
    forms.put(
        "QUOTE_NULLABLE",
        Form.of(
            1,
            (functions, call) ->
                functions
                    .make()
                    .coalesce(
                        List.of(
                            functions.call(call.renamed("QUOTE_LITERAL")),
                            functions.make().text("NULL")))));

    forms.put("ARRAY_SUBSCRIPTS", ValueForms::subscripts);
    forms.put("TO_CHAR", Form.of(2, ValueForms::formatted));
    forms.put("SERIES", ValueForms::series);
    forms.put("$DATE_SERIES", Form.of(3, ValueForms::dates));
    forms.put("ARRAY_FILL", ValueForms::filled);
    forms.put("QUOTE_LITERAL", Form.of(1, ValueForms::quoted));
    forms.put("TIMEOFDAY", Form.of(0, ValueForms::timeOfDay));
    forms.put(
        "DIV",
        Form.of(
            2,
            (functions, call) ->
                call.arguments().stream()
                        .anyMatch(value ->
                            Expressions.isFlexible(value)
                                || Expressions.typeOf(value).layout() == Layout.DOUBLE
                                || Expressions.typeOf(value).isCharacter()
                                || Expressions.typeOf(value).extension() != null)
                    ? ofNumerics(functions, call)
                    : ofDecimal(functions, call)));
    for (String name : List.of("ROUND", "TRUNC")) {
      forms.put(name, ValueForms::rounded);
    }
    forms.put("TRUNCATE", (functions, call) -> call.size() == 2 ? rounded(functions, call) : null);
    for (String name : List.of("POWER", "POW", "^", "EXP", "LN", "LOG", "LOG10", "SQRT")) {
      forms.put(name, ValueForms::exactly);
    }
    forms.put("SIGN", Form.of(1, ValueForms::sign));
    forms.put("AGE", ValueForms::age);
  }

  /**
   * PostgreSQL rounds an integer or a REAL as a double, so that a division of the result keeps its
   * fraction. With a number of digits, it rounds an integer as a NUMERIC.
   */
  static @Nullable RexNode rounded(Functions functions, Call call) {
    Coercion coercion = functions.coercion();
    if (call.size() == 1 && becomesDouble(call.type(0))) {
      return functions.declared(
          call.to(call.name(), coercion.convert(call.get(0), DataType.DOUBLE)));
    }
    return call.size() == 2
            && (Casts.isInteger(call.type(0)) || call.type(0).kind() == TypeKind.DECIMAL)
            && !hasDigits(call)
        ? functions.declared(
            call.to(call.name(), coercion.convert(call.get(0), DataType.NUMERIC), call.get(1)))
        : ofDecimal(functions, call);
  }

  /** Whether PostgreSQL rounds the numbers of a type, and takes their sign, as doubles. */
  private static boolean becomesDouble(DataType type) {
    return Casts.isInteger(type) || type.kind() == TypeKind.REAL;
  }

  /** A call with an integer as a DECIMAL, where PostgreSQL has the function only for NUMERIC. */
  private static @Nullable RexNode ofDecimal(Functions functions, Call call) {
    return call.size() == 2 && Casts.isInteger(call.type(0))
        ? functions.declared(
            call.to(
                call.name(),
                functions.coercion().convert(call.get(0), WiderTypes.asDecimal(call.type(0))),
                call.get(1)))
        : null;
  }

  /**
   * In PostgreSQL the sign of a decimal has no fractional digits, and that of an integer or a REAL
   * is a double.
   */
  private static @Nullable RexNode sign(Functions functions, Call call) {
    boolean inexact = becomesDouble(call.type(0));
    return (inexact || call.type(0).kind() == TypeKind.DECIMAL)
        ? functions
            .coercion()
            .convert(functions.declared(call), inexact ? DataType.DOUBLE : DataType.decimal(1, 0))
        : null;
  }

  private static void requireLowerBoundsOfOne(Functions functions, Call call) {
    List<RexNode> bounds =
        functions
            .make()
            .elements(functions.coercion().convert(call.get(2), DataType.array(DataType.INTEGER)));
    List<RexNode> lengths =
        functions
            .make()
            .elements(functions.coercion().convert(call.get(1), DataType.array(DataType.INTEGER)));
    if (bounds == null
        || lengths == null
        || bounds.size() != lengths.size()
        || !bounds.stream()
            .allMatch(bound ->
                bound instanceof RexLiteral literal && BigDecimal.ONE.equals(literal.getValue()))) {
      throw StatementErrors.unsupported(
          call.place(), "array_fill takes only the lower bound 1 for each dimension", null);
    }
  }

  /** Arguments: value, lengths [, lower bounds]. Several dimensions are calls within each other. */
  private static @Nullable RexNode filled(Functions functions, Call call) {
    if (call.size() == 3) {
      requireLowerBoundsOfOne(functions, call);
      return functions.call(call.to(call.name(), call.get(0), call.get(1)));
    }
    List<RexNode> lengths = call.size() == 2 ? functions.make().elements(call.get(1)) : null;
    if (lengths == null || lengths.size() < 2) {
      return null;
    }
    RexNode array = call.get(0);
    for (RexNode length : lengths.reversed()) {
      array =
          functions.declared(
              call.to(
                  call.name(), array, functions.make().array(length.getType(), List.of(length))));
    }
    return array;
  }

  /** A value of any type is quoted as its text. */
  private static RexNode quoted(Functions functions, Call call) {
    return functions.declared(
        call.to(call.name(), functions.coercion().convert(call.get(0), DataType.VARCHAR)));
  }

  private static RexNode timeOfDay(Functions functions, Call call) {
    RexNode format = functions.make().text("Dy Mon DD HH24:MI:SS.US YYYY TZ");
    return functions.call(call.to("TO_CHAR", functions.call(call.to("CLOCK_TIMESTAMP")), format));
  }

  /**
   * A root, power or logarithm of a DECIMAL is a NUMERIC, as is a logarithm of integers with a
   * base.
   */
  private static @Nullable RexNode exactly(Functions functions, Call call) {
    List<DataType> types = call.arguments().stream().map(Expressions::typeOf).toList();
    boolean hasBase = call.name().equals("LOG") && types.size() == 2;
    if (!(hasBase || types.stream().anyMatch(type -> type.kind() == TypeKind.DECIMAL))
        || types.stream().anyMatch(type -> type.layout() == Layout.DOUBLE)) {
      return null;
    }
    return ofNumerics(functions, call);
  }

  /** AGE reads an untyped argument with a time zone, also beside a date. */
  private static @Nullable RexNode age(Functions functions, Call call) {
    if (call.arguments().stream().allMatch(value -> Untyped.of(value) == null)
        || call.arguments().stream()
            .anyMatch(value ->
                Untyped.of(value) == null && Expressions.typeOf(value).kind() != TypeKind.DATE)) {
      return null;
    }
    return functions.declared(
        new Call(
            call.name(),
            call.arguments().stream()
                .map(value -> functions.coercion().convert(value, DataType.TIMESTAMP_TZ))
                .toList(),
            call.place()));
  }

  private static RexNode ofNumerics(Functions functions, Call call) {
    return functions.declared(
        new Call(
            call.name(),
            call.arguments().stream()
                .map(value ->
                    Expressions.typeOf(value).isNumeric()
                            || Expressions.typeOf(value).isCharacter()
                            || Expressions.isFlexible(value)
                        ? functions.coercion().convert(value, DataType.NUMERIC)
                        : value)
                .toList(),
            call.place()));
  }

  /** Whether a number has all the fractional digits that the second argument asks for. */
  private static boolean hasDigits(Call call) {
    return Casts.isInteger(call.type(1))
        && Literals.inspect(call.get(1)) instanceof Number wanted
        && wanted.longValue() <= call.type(0).scale();
  }

  private static List<RexNode> unified(Functions functions, Call call) {
    return new CommonTypes(functions.coercion()).unify(call.arguments(), call.name(), call.place());
  }

  private static @Nullable RexNode extreme(Functions functions, Call call, ValueFunction function) {
    if (call.size() == 0) {
      return null;
    }
    List<RexNode> values = unified(functions, call);
    return functions
        .make()
        .call(
            function,
            functions.make().type(values.getFirst().getType(), Expressions.anyNullable(values)),
            values);
  }

  private static RexNode nullIf(Functions functions, Call call) {
    Expressions make = functions.make();
    Comparisons.Pair pair =
        new Comparisons(functions.coercion())
            .comparable(SqlKind.EQUALS, call.get(0), call.get(1), call.place());
    boolean unpadded =
        call.type(0).kind() == TypeKind.CHAR
            && !Expressions.isFlexible(call.get(1))
            && call.type(1).kind() == TypeKind.VARCHAR
            && !functions.coercion().padding().isComparedAsChar(call.get(1));
    RexNode first = unpadded ? pair.left() : promoted(functions.coercion(), call);
    if (!Expressions.isFlexible(first)
        && !pair.left().equals(first)
        && RexUtil.isDeterministic(first)
        && RexUtil.SubQueryFinder.find(first) == null) {
      // A value may not survive its conversion to the type of the comparison and back.
      RexNode equal = make.condition(SqlStdOperatorTable.EQUALS, pair.left(), pair.right());
      return make.when(make.test(SqlStdOperatorTable.IS_NOT_TRUE, equal), first);
    }
    RexNode result =
        make.call(
            LogicOperator.NULLIF,
            make.type(pair.left().getType(), true),
            List.of(pair.left(), pair.right()));
    return Expressions.isFlexible(first)
        ? result
        : functions.coercion().convert(result, first.getType());
  }

  /** The first argument of NULLIF in the type in which PostgreSQL's operator takes it. */
  private static RexNode promoted(Coercion coercion, Call call) {
    DataType own = call.type(0);
    DataType other = call.type(1);
    if (!own.isNumeric()
        || own.layout() == Layout.DOUBLE
        || !other.isNumeric()
        || Casts.isInteger(other)) {
      return call.get(0);
    }
    return coercion.convert(
        call.get(0), other.layout() == Layout.DOUBLE ? DataType.DOUBLE : WiderTypes.asDecimal(own));
  }

  /** Arguments: BOTH, LEADING or TRAILING; the characters; the text. */
  private static @Nullable RexNode trim(Functions functions, Call call) {
    String function =
        switch (call.text(0)) {
          case "LEADING" -> "LTRIM";
          case "TRAILING" -> "RTRIM";
          case null, default -> "BTRIM";
        };
    return functions.call(call.to(function, call.get(2), call.get(1)));
  }

  /** With text as its second argument it extracts what a pattern matches. */
  private static @Nullable RexNode substring(Functions functions, Call call) {
    boolean pattern =
        call.size() > 1
            && call.type(0).kind() != TypeKind.VARBINARY
            && call.type(0).kind() != TypeKind.VECTOR
            && !call.type(0).is(ExtendedKind.VARBIT)
            && call.arguments().stream()
                .skip(1)
                .allMatch(
                    each -> Untyped.textOf(each) != null || Casts.isText(Expressions.typeOf(each)));
    if (!pattern) {
      return null;
    }
    return call.size() == 2
        ? functions.call(
            call.to(
                "ITEM", functions.call(call.renamed("REGEXP_MATCH")), functions.make().integer(1)))
        : functions.call(call.renamed("SUBSTRING_SIMILAR"));
  }

  /** The values of GENERATE_SERIES as an array. Arguments: first, last [, step]. */
  private static @Nullable RexNode series(Functions functions, Call call) {
    if (call.size() < 2 || call.size() > 3) {
      throw call.renamed("GENERATE_SERIES").undefined();
    }
    Coercion coercion = functions.coercion();
    Expressions make = functions.make();
    boolean ofTime =
        call.size() == 3
            && !call.type(2).isNumeric()
            && !call.type(0).isNumeric()
            && !call.type(1).isNumeric()
            && call.arguments().stream().anyMatch(each -> !Expressions.isFlexible(each));
    List<RexNode> values = new ArrayList<>(call.arguments().subList(0, ofTime ? 2 : call.size()));
    if (values.stream().allMatch(Expressions::isFlexible)) {
      values.replaceAll(
          value -> coercion.convert(value, ofTime ? DataType.TIMESTAMP_TZ : DataType.INTEGER));
    }
    values =
        new ArrayList<>(new CommonTypes(coercion).unify(values, "GENERATE_SERIES", call.place()));
    DataType type = Expressions.typeOf(values.getFirst());
    if (ofTime) {
      RexNode step = coercion.like(call.get(2), make.type(DataType.INTERVAL_MICROS, false));
      if (type.kind() == TypeKind.DATE) {
        values.replaceAll(value -> coercion.convert(value, DataType.TIMESTAMP_TZ));
      }
      values.add(Expressions.isFlexible(step) ? make.nullOf(DataType.INTERVAL_MICROS) : step);
    } else if (type.isNumeric() && !Casts.isInteger(type)) {
      values.replaceAll(value -> coercion.convert(value, DataType.NUMERIC));
    }
    if (!type.isNumeric() && !Casts.isMoment(type)) {
      throw call.renamed("GENERATE_SERIES").undefined();
    }
    return make.call(
        ArrayFunction.SERIES,
        make.type(
            make.types().createArrayType(make.type(values.getFirst().getType(), false), -1), true),
        values);
  }

  /** The values of GENERATE_DATES as an array. Arguments: first, last, step. */
  private static RexNode dates(Functions functions, Call call) {
    Coercion coercion = functions.coercion();
    return coercion.convert(
        functions.call(
            call.to(
                "SERIES",
                coercion.convert(call.get(0), DataType.TIMESTAMP),
                coercion.convert(call.get(1), DataType.TIMESTAMP),
                call.get(2))),
        DataType.array(DataType.DATE));
  }

  /** The blanks that pad a CHAR take up bytes. */
  private static @Nullable RexNode octetsWithPadding(Functions functions, Call call) {
    if (call.type(0).kind() != TypeKind.CHAR) {
      return null;
    }
    Expressions make = functions.make();
    RexNode padded =
        call.type(0).precision() == DataType.UNBOUNDED
            ? PostgresTexts.of(make, call.get(0))
            : make.call(
                TextFunction.BLANK_PADDED,
                DataType.VARCHAR,
                call.get(0),
                make.integer(call.type(0).precision()));
    return functions.declared(call.to(call.name(), padded));
  }

  /** A third argument limits the digits of a floating-point number. */
  private static @Nullable RexNode formatted(Functions functions, Call call) {
    if (call.type(0).layout() != Layout.DOUBLE) {
      return null;
    }
    Expressions make = functions.make();
    return make.call(
        TextFunction.TO_CHAR,
        make.type(DataType.VARCHAR, true),
        List.of(
            call.get(0),
            functions.coercion().convert(call.get(1), DataType.VARCHAR),
            make.integer(call.type(0).kind() == TypeKind.REAL ? REAL_DIGITS : DOUBLE_DIGITS)));
  }

  /** The subscripts of the catalog's vectors begin at 0. */
  private static @Nullable RexNode subscripts(Functions functions, Call call) {
    if (call.size() < 2 || !(call.get(0).getType() instanceof ZeroBasedSqlType)) {
      return null;
    }
    RexNode reverse = call.size() > 2 ? call.get(2) : functions.make().truth(false);
    return functions.declared(
        call.to(call.name(), call.get(0), call.get(1), reverse, functions.make().integer(0)));
  }
}
