package io.phenixdb.planner.migration;

import io.phenixdb.parser.expression.Variadic;
import io.phenixdb.parser.type.TextTypeNameSpec;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;

/** Restores the texts of doubles, arrays and intervals, and the padding of CHAR. Stateless. */
final class TextRules {
  private static final Set<String> OF_OBJECTS =
      Set.of(
          "JSON_BUILD_OBJECT",
          "JSONB_BUILD_OBJECT",
          "JSON_OBJECT",
          "JSON_OBJECT_AGG",
          "JSONB_OBJECT_AGG",
          "JSON_OBJECT_AGG_STRICT",
          "JSONB_OBJECT_AGG_STRICT");

  private static final Pattern OF_VALUES =
      Pattern.compile(
          "TO_JSONB?|(ROW|ARRAY)_TO_JSON|JSONB?_(BUILD_)?ARRAY|JSONB?_AGG(_STRICT)?|JSON_ARRAYAGG.*");

  private TextRules() {}

  /** Whether PostgreSQL writes a value in another way than the standard dialect did. */
  private static boolean differs(DataType type) {
    return Parameters.isAnyInterval(type)
        || type.layout() == Layout.DOUBLE
        || type.kind() == TypeKind.ARRAY
        || type.kind() == TypeKind.VECTOR
        || type.is(ExtendedKind.VECTOR)
        || type.is(ExtendedKind.HALFVEC);
  }

  /** Whether a value has another text than the standard one where it names a JSON member. */
  static boolean hasJsonName(DataType type) {
    return differs(type) || (Casts.isMoment(type) && type.kind() != TypeKind.DATE);
  }

  /** Whether the text of a type differs, or was in the ISO format and follows datestyle today. */
  private static boolean changed(Site site, DataType type) {
    Kind kind = site.trace.text.kind();
    boolean styled =
        kind == Kind.VIEW
            || kind == Kind.PROPERTY
            || (kind == Kind.BODY && site.trace.binding == null)
            || !Casts.isMoment(type);
    return differs(type)
        || (styled
            && type.parts()
                .anyMatch(t -> Casts.isMoment(t) || t.toString().matches("(DATE|TS).*RANGE")));
  }

  /** Gives a value that is converted to text the text that it had. */
  static void asText(Site site, SqlNode value) {
    if (hadOtherText(site, value)) {
      site.wrap(value, "standard_text");
    }
  }

  static boolean hadOtherText(Site site, SqlNode value) {
    return site.has(Semantics.STANDARD) && changed(site, site.type(value));
  }

  /** Casts to text, and the implicit conversions of operators and functions. */
  static void conversions(Site site) {
    List<RexNode> converted = site.trace.convertedToText(site.node);
    boolean writes = Set.of("CONCAT", "CONCAT_WS", "FORMAT").contains(site.name);
    for (SqlNode operand : site.operands) {
      if (Variadic.is(operand) && site.has(Semantics.COMMON_FORMS)) {
        SqlNode array = Site.children(operand).getFirst();
        DataType element = innermost(site.type(array));
        if (writes && (element.kind() == TypeKind.BOOLEAN || changed(site, element))) {
          site.wrap(array, "standard_texts");
        } else if (site.name.contains("_BUILD_") && differs(element)) {
          spread(site, array, element);
        }
      } else if (site.has(Semantics.STANDARD) && wasCast(site.name, site.type(operand))) {
        site.cast(operand, DataType.VARCHAR);
      } else if (site.name.equals("CAST") && site.trace.value(operand) == null) {
        elementsAsText(site, operand);
      } else if (writes
          || converted.contains(site.trace.value(operand))
          || castsToText(site, operand)) {
        asText(site, operand);
      }
    }
  }

  /** Whether a function wrote a value as its cast to text does, and not as a result shows it. */
  private static boolean wasCast(String function, DataType type) {
    return type.kind() == TypeKind.BOOLEAN
        ? function.equals("CONCAT_WS") || function.equals("FORMAT")
        : function.equals("CONCAT_WS")
            && (type.kind() == TypeKind.CHAR || type.is(ExtendedKind.INET));
  }

  /** The elements of a VARIADIC array in JSON had the texts of single arguments. */
  private static void spread(Site site, SqlNode array, DataType element) {
    if (array.getKind() != SqlKind.ARRAY_VALUE_CONSTRUCTOR || site.type(array).dimensions() > 1) {
      site.doubt("a VARIADIC array in JSON");
      return;
    }
    List<SqlNode> elements = Site.children(array);
    for (int i = 0; i < elements.size(); i++) {
      site.cast(elements.get(i), element);
      boolean isName = site.name.endsWith("OBJECT") && i % 2 == 0;
      site.wrap(elements.get(i), isName ? "standard_text" : "standard_json");
    }
    site.edit(
        site.node,
        each ->
            Trees.call(
                site.name.toLowerCase(Locale.ROOT),
                Site.children(Site.children(Site.children(each).getLast()).getFirst())));
  }

  /** Whether the node, or the binder for it, casts an operand to text. */
  private static boolean castsToText(Site site, SqlNode operand) {
    return site.type(operand).component() == null
        && site.trace.value(site.node) instanceof RexCall call
        && Stream.concat(Stream.of(call), call.getOperands().stream())
            .anyMatch(each ->
                each instanceof RexCall cast
                    && cast.getOperator().getName().contains("CAST")
                    && Expressions.typeOf(cast).isCharacter()
                    && cast.getOperands().contains(site.trace.value(operand)));
  }

  /** The cast of ARRAY[...] converts each element. */
  private static void elementsAsText(Site site, SqlNode value) {
    if (value.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
      Site.children(value).forEach(each -> elementsAsText(site, each));
    } else if (innermost(site.type()).isCharacter() && site.type(value).component() == null) {
      asText(site, value);
    }
  }

  private static DataType innermost(DataType type) {
    return type.parts().reduce((_, inner) -> inner).orElse(type);
  }

  static void json(Site site) {
    boolean object = OF_OBJECTS.contains(site.name) || site.name.startsWith("JSON_OBJECTAGG");
    if (!site.has(site.name.equals("ARRAY_TO_JSON") ? Semantics.COMMON_FORMS : Semantics.STANDARD)
        || !(object || OF_VALUES.matcher(site.name).matches())) {
      return;
    }
    List<SqlNode> values =
        site.operands.stream()
            .filter(each ->
                !(each instanceof SqlLiteral flag && flag.getTypeName() == SqlTypeName.SYMBOL))
            .toList();
    boolean alone = site.name.endsWith("TO_JSON");
    for (int i = 0; i < values.size(); i++) {
      SqlNode value = values.get(i);
      DataType type = site.type(value);
      if (object && i % 2 == 0) {
        // Today, JSON_OBJECT reads a literal in braces as an array of names.
        if (differs(type) || (value instanceof SqlLiteral && value.toString().contains("'{"))) {
          site.wrap(value, "standard_text");
        }
      } else if (alone && values.size() == 1 && type.row() != null) {
        site.rename("standard_row_to_json");
      } else if (site.name.contains("AGG") && type.row() != null) {
        site.wrap(value, "standard_row_to_json");
      } else if (type.parts()
          .anyMatch(part -> Parameters.isAnyInterval(part) || part.layout() == Layout.DOUBLE)) {
        if (site.name.equals("ARRAY_TO_JSON")) {
          site.rename("standard_array_to_json");
        } else if (alone) {
          site.edit(site.node, each -> Trees.call("standard_json", Site.children(each).getFirst()));
        } else {
          site.wrap(value, "standard_json");
        }
      }
    }
  }

  /** A VARCHAR was compared with its trailing blanks, and bpchar was a name of VARCHAR. */
  static void padding(Site site) {
    if ((site.node.isA(SqlKind.COMPARISON)
            || site.node.isA(SqlKind.BINARY_COMPARISON)
            || site.node.getKind() == SqlKind.BETWEEN
            || site.name.equals("NULLIF"))
        && compared(site.node).anyMatch(each -> site.type(each).kind() == TypeKind.CHAR)) {
      for (SqlNode operand : compared(site.node).toList()) {
        DataType type = site.type(operand);
        if (type.kind() == TypeKind.VARCHAR
            && site.trace.value(operand) instanceof RexNode value
            && !RexUtil.isConstant(value)
            && (type.precision() == DataType.UNBOUNDED || site.has(Semantics.STANDARD))) {
          SqlNode text =
              new SqlDataTypeSpec(new TextTypeNameSpec(SqlParserPos.ZERO), SqlParserPos.ZERO);
          site.edit(operand, each -> Trees.apply(SqlStdOperatorTable.CAST, each, text));
        }
      }
    } else if (site.has(Semantics.COMMON_FORMS)
        && site.node.getKind() == SqlKind.CAST
        && innermost(site.type()).equals(DataType.ANY_CHAR)) {
      boolean array = site.type().component() != null;
      site.edit(
          site.operands.getLast(),
          _ -> Trees.type(array ? DataType.array(DataType.VARCHAR) : DataType.VARCHAR));
    } else if (site.has(Semantics.COMMON_FORMS)
        && site.name.endsWith("CAST")
        && site.type().is(ExtendedKind.CITEXT)
        && site.type(0).kind() == TypeKind.CHAR) {
      site.wrap(site.operands.getFirst(), "standard_text");
    }
  }

  /** The operands of a comparison, with the fields of rows and the items of subqueries. */
  private static Stream<SqlNode> compared(SqlNode comparison) {
    return Site.children(comparison).stream()
        .flatMap(each ->
            each.isA(SqlKind.QUERY)
                ? CommonTypeRules.rows(each).stream().flatMap(List::stream)
                : each.getKind() == SqlKind.ROW ? compared(each) : Stream.of(each));
  }

  static void functions(Site site) {
    DataType first = site.type(0);
    DataType element = innermost(first);
    if (site.name.equals("TO_CHAR") && first.layout() == Layout.DOUBLE) {
      if (site.has(Semantics.IN_TABLE) || first.kind() == TypeKind.DOUBLE) {
        site.rename("standard_to_char");
      }
    } else if (site.has(Semantics.COMMON_FORMS) && first.component() != null) {
      if (site.name.equals("ARRAY_TO_STRING")
          && (changed(site, element) || element.kind() == TypeKind.BOOLEAN)) {
        site.rename("standard_array_to_string");
      } else if (site.node.getKind() == SqlKind.CAST
          && changed(site, element)
          && site.type().component() != null
          && site.type().parts().anyMatch(DataType::isCharacter)) {
        site.wrap(site.operands.getFirst(), "standard_texts");
      }
    }
    if (site.has(Semantics.STANDARD)) {
      ofStandard(site, first);
    }
  }

  private static void ofStandard(Site site, DataType first) {
    if (site.name.equals("TO_CHAR") && first.is(ExtendedKind.INTERVAL)) {
      site.wrap(site.operands.getFirst(), "justify_hours");
    } else if (site.name.equals("PG_TYPEOF") && !(site.operands.getFirst() instanceof SqlLiteral)) {
      site.rename("standard_typeof");
    }
  }
}
