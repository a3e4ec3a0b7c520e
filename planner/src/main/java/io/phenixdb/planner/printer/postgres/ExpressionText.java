package io.phenixdb.planner.printer.postgres;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.expression.AtTimeZone;
import io.phenixdb.parser.expression.CollateOperator;
import io.phenixdb.parser.expression.GroupsWindow;
import io.phenixdb.parser.expression.MatchFunction;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlPostfixOperator;
import org.apache.calcite.sql.SqlPrefixOperator;
import org.apache.calcite.sql.SqlSyntax;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.fun.SqlBetweenOperator;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlLikeOperator;
import org.apache.calcite.sql.fun.SqlPosixRegexOperator;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes expressions, with parentheses around every operator unless it is pretty. Confined to one
 * text.
 */
record ExpressionText(ObjectNaming naming, QueryText queries, boolean pretty) {
  /** Functions that the parser makes of PostgreSQL's operators. */
  private static final Map<String, String> OPERATORS =
      Map.ofEntries(
          Map.entry("json_field", "->"),
          Map.entry("json_field_text", "->>"),
          Map.entry("json_path", "#>"),
          Map.entry("json_path_text", "#>>"),
          Map.entry("json_remove_path", "#-"),
          Map.entry("json_path_matched", "@@"),
          Map.entry("json_path_found", "@?"),
          Map.entry("same_figure", "~="),
          Map.entry("figure_below", "<<|"),
          Map.entry("figure_above", "|>>"),
          Map.entry("contains_all", "@>"),
          Map.entry("arrays_overlap", "&&"),
          Map.entry("bitand", "&"),
          Map.entry("bitor", "|"),
          Map.entry("bitxor", "#"),
          Map.entry("rightshift", ">>"));

  /** Functions that are words of the grammar there: in upper case, and never in quotes. */
  private static final Set<String> WORDS =
      Set.of("coalesce", "nullif", "greatest", "least", "grouping");

  private static final Set<String> OF_SEQUENCES = Set.of("nextval", "currval", "setval");

  String of(SqlNode node) {
    return switch (node) {
      case SqlIdentifier name -> queries.name(name);
      case SqlLiteral literal -> LiteralText.of(literal);
      case SqlDataTypeSpec type -> TypeText.of(type, naming);
      case SqlNodeList nodes -> "(" + list(nodes) + ")";
      case SqlCase choice -> choice(choice);
      case SqlWindow window -> "(" + window(window) + ")";
      case SqlCall call when call.isA(SqlKind.QUERY) -> queries.nested(call);
      case SqlCall call -> call(call);
      default -> queries.canonical(node);
    };
  }

  /** Several with commas between them. */
  String list(Iterable<? extends SqlNode> nodes) {
    List<String> texts = new ArrayList<>();
    nodes.forEach(node -> texts.add(of(node)));
    return String.join(", ", texts);
  }

  private String group(String text) {
    return pretty ? text : "(" + text + ")";
  }

  private String operand(SqlCall call, int index) {
    SqlNode operand = call.operand(index);
    if (converted(call, index) instanceof String text) {
      return text;
    }
    return pretty && Precedence.needsParentheses(call, operand, index == 0)
        ? "(" + of(operand) + ")"
        : of(operand);
  }

  /** An operand with the conversion that PostgreSQL makes and shows; null if there is none. */
  private @Nullable String converted(SqlCall call, int index) {
    OperandTypes types = new OperandTypes(naming);
    SqlNode operand = call.operand(index);
    String type = types.expected(call, index);
    if (type == null) {
      return null;
    }
    // These two types are stored as text.
    if ((type.equals("regconfig") || type.equals("jsonpath"))
        && operand.getKind() == SqlKind.CAST) {
      SqlNode value = ((SqlCall) operand).operand(0);
      return (value instanceof SqlLiteral ? of(value) : "(" + of(value) + ")") + "::" + type;
    }
    if (operand instanceof SqlCharStringLiteral literal) {
      return LiteralText.typed(literal, type);
    }
    return type.equals(OperandTypes.TEXT) && OperandTypes.VARCHAR.equals(types.stringType(operand))
        ? (pretty && operand instanceof SqlIdentifier ? of(operand) : "(" + of(operand) + ")")
            + "::text"
        : null;
  }

  private String arguments(SqlCall call) {
    return IntStream.range(0, call.operandCount())
        .mapToObj(i -> converted(call, i) instanceof String text ? text : of(call.operand(i)))
        .collect(Collectors.joining(", "));
  }

  private String binary(SqlCall call, String symbol) {
    return group(operand(call, 0) + " " + symbol + " " + operand(call, 1));
  }

  /** The operator that the parser has made a function of, or null. */
  static @Nullable String symbol(SqlCall call) {
    return call.operandCount() == 2 && isBuiltIn(call)
        ? OPERATORS.get(call.getOperator().getName().toLowerCase(Locale.ROOT))
        : null;
  }

  /** A user's function with the name of a built-in one has its schema. */
  static boolean isBuiltIn(SqlCall call) {
    List<String> name = call.getOperator().getNameAsId().names;
    return name.size() == 1 || SystemTableDefinitions.isSystemSchema(name.getFirst());
  }

  private String choice(SqlCase choice) {
    StringBuilder text = new StringBuilder(queries.line(8)).append("CASE");
    if (choice.getValueOperand() instanceof SqlNode operand) {
      text.append(' ').append(of(operand));
    }
    for (int i = 0; i < choice.getWhenOperands().size(); i++) {
      text.append(queries.line(12))
          .append("WHEN ")
          .append(of(choice.getWhenOperands().get(i)))
          .append(" THEN ")
          .append(of(choice.getThenOperands().get(i)));
    }
    SqlNode otherwise = choice.getElseOperand();
    if (otherwise != null) {
      text.append(queries.line(12)).append("ELSE ").append(of(otherwise));
    }
    return text.append(queries.line(8)).append("END").toString();
  }

  private String call(SqlCall call) {
    List<SqlNode> operands = call.getOperandList();
    return switch (call.getKind()) {
      case CAST -> cast(call);
      case AND, OR -> chain(call);
      case NOT_IN, IN -> membership(call);
      case BETWEEN -> between(call);
      case LIKE -> like(call);
      case POSIX_REGEX_CASE_SENSITIVE, POSIX_REGEX_CASE_INSENSITIVE -> pattern(call);
      case EXTRACT ->
          "EXTRACT("
              + CanonicalText.of(operands.get(0)).toLowerCase(Locale.ROOT)
              + " FROM "
              + of(operands.get(1))
              + ")";
      case NEXT_VALUE -> nextValue((SqlIdentifier) operands.get(0));
      case EXISTS -> "(EXISTS " + of(operands.get(0)) + ")";
      case ARRAY_VALUE_CONSTRUCTOR -> "ARRAY[" + list(operands) + "]";
      case ROW -> "ROW(" + list(operands) + ")";
      case DOT -> "(" + of(operands.get(0)) + ")." + of(operands.get(1));
      case ITEM -> subscripted(operands.get(0)) + "[" + of(operands.get(1)) + "]";
      case ARRAY_QUERY_CONSTRUCTOR -> "ARRAY" + of(operands.get(0));
      case OVER -> of(operands.get(0)) + " OVER " + of(operands.get(1));
      case FILTER -> of(operands.get(0)) + " FILTER (WHERE " + of(operands.get(1)) + ")";
      case DESCENDING -> of(operands.get(0)) + " DESC";
      case NULLS_FIRST -> of(operands.get(0)) + " NULLS FIRST";
      case NULLS_LAST -> of(operands.get(0)) + " NULLS LAST";
      case WITHIN_GROUP ->
          of(operands.get(0))
              + " WITHIN GROUP (ORDER BY "
              + list((SqlNodeList) operands.get(1))
              + ")";
      default -> operator(call, operands);
    };
  }

  private String operator(SqlCall call, List<SqlNode> operands) {
    String name = call.getOperator().getName();
    return switch (call.getOperator()) {
      case SqlQuantifyOperator quantified when operands.get(1).isA(SqlKind.QUERY) ->
          "("
              + (operands.get(0) instanceof SqlCall row && row.getKind() == SqlKind.ROW
                  ? "(" + list(row.getOperandList()) + ")"
                  : operand(call, 0))
              + quantifier(quantified)
              + of(operands.get(1))
              + ")";
      case SqlQuantifyOperator quantified ->
          group(operand(call, 0) + quantifier(quantified) + enclosed(operands.get(1)));
      case CollateOperator collate -> group(operand(call, 0) + " COLLATE " + collation(call));
      case SqlBinaryOperator binary when operands.size() == 2 -> binary(call, name);
      case SqlPostfixOperator postfix when operands.size() == 1 ->
          group(operand(call, 0) + " " + name);
      case SqlPrefixOperator prefix when operands.size() == 1 ->
          group(name + " " + operand(call, 0));
      case AtTimeZone _ -> "(" + zoned(call, 1) + " AT TIME ZONE " + zoned(call, 0) + ")";
      case MatchFunction ownSyntax -> queries.canonical(call);
      case SqlFunction function when isPlain(function, call) -> function(call, name);
      default -> queries.canonical(call);
    };
  }

  /** An operand of AT TIME ZONE, which binds tighter than other operators. */
  private String zoned(SqlCall call, int index) {
    return new ExpressionText(naming, queries, false).operand(call, index);
  }

  /** Only a name, a field or another subscript needs no parentheses before a subscript. */
  private String subscripted(SqlNode array) {
    return array.isA(Set.of(SqlKind.IDENTIFIER, SqlKind.ITEM, SqlKind.DOT))
        ? of(array)
        : "(" + of(array) + ")";
  }

  private String collation(SqlCall call) {
    List<String> written = Objects.requireNonNull(CollateOperator.nameOf(call)).names;
    return naming
        .collationParts(
            new QualifiedName(written.size() == 1 ? "" : written.getFirst(), written.getLast()))
        .stream()
        .map(naming::quoted)
        .collect(Collectors.joining("."));
  }

  private static String quantifier(SqlQuantifyOperator quantified) {
    return " "
        + quantified.comparisonKind.sql
        + (quantified.getKind() == SqlKind.ALL ? " ALL " : " ANY ");
  }

  private String enclosed(SqlNode node) {
    String text = of(node);
    return node instanceof SqlNodeList || node.isA(SqlKind.QUERY) ? text : "(" + text + ")";
  }

  private static boolean isPlain(SqlFunction function, SqlCall call) {
    return switch (function.getSyntax()) {
      case FUNCTION, FUNCTION_STAR, FUNCTION_ID, ORDERED_FUNCTION ->
          switch (call.getKind()) {
            case EXTRACT, TRIM, POSITION, CEIL, FLOOR -> false;
            default -> !function.getName().equalsIgnoreCase("OVERLAY");
          };
      default -> false;
    };
  }

  private String function(SqlCall call, String name) {
    List<SqlNode> operands = call.getOperandList();
    String folded = name.toLowerCase(Locale.ROOT);
    if (OF_SEQUENCES.contains(folded)
        && !operands.isEmpty()
        && operands.getFirst() instanceof SqlCharStringLiteral sequence) {
      return folded
          + "("
          + relation(sequence.getValueAs(String.class))
          + (operands.size() == 1 ? "" : ", " + list(operands.subList(1, operands.size())))
          + ")";
    }
    if (folded.equals("array_slice") && operands.size() == 3 && isBuiltIn(call)) {
      return subscripted(operands.get(0))
          + "["
          + of(operands.get(1))
          + ":"
          + of(operands.get(2))
          + "]";
    }
    if (symbol(call) instanceof String symbol) {
      return binary(call, symbol);
    }
    if (call.getOperator().getSyntax() == SqlSyntax.FUNCTION_ID && operands.isEmpty()) {
      return name;
    }
    SqlLiteral quantifier = call.getFunctionQuantifier();
    String distinct = quantifier == null ? "" : quantifier.toValue() + " ";
    if (!operands.isEmpty() && operands.getLast() instanceof SqlNodeList order) {
      String arguments = list(operands.subList(0, operands.size() - 1));
      return called(call, folded) + "(" + distinct + arguments + " ORDER BY " + list(order) + ")";
    }
    return called(call, folded) + "(" + distinct + arguments(call) + ")";
  }

  /** What is a part of the grammar there is in upper case, as in PostgreSQL's own texts. */
  private String called(SqlCall call, String folded) {
    if (WORDS.contains(folded)) {
      return folded.toUpperCase(Locale.ROOT);
    }
    SqlIdentifier written = ((SqlFunction) call.getOperator()).getSqlIdentifier();
    boolean full = written != null && written.names.size() > 1;
    QualifiedName name =
        full
            ? new QualifiedName(written.names.get(0), written.names.getLast())
            : new QualifiedName("", folded);
    return naming.functionParts(name).stream().map(naming::quoted).collect(Collectors.joining("."));
  }

  private String nextValue(SqlIdentifier sequence) {
    return "nextval(" + relation(CanonicalText.of(sequence)) + ")";
  }

  private String relation(String name) {
    return "'" + naming.relation(name).replace("'", "''") + "'::regclass";
  }

  private String cast(SqlCall cast) {
    SqlNode value = cast.operand(0);
    String name = of(cast.operand(1));
    if (value instanceof SqlIntervalLiteral && name.startsWith("interval")) {
      return of(value);
    }
    if (name.equals("text[]") && isArrayOfStrings(value)) {
      return asTexts(value);
    }
    if (value instanceof SqlLiteral literal) {
      String text = of(value);
      return name.equals("regclass") && literal instanceof SqlCharStringLiteral
          ? relation(Objects.requireNonNull(literal.toValue()))
          : (text.startsWith("-") ? "(" + text + ")" : text) + "::" + name;
    }
    // Both types are stored as one, and PostgreSQL writes no cast from text to text.
    if (name.equals("text") && asVarchar(value) instanceof String text) {
      return group(text) + "::text";
    }
    return group(operand(cast, 0)) + "::" + name;
  }

  /** A string literal that is cast to text, as one of character varying; null for anything else. */
  private @Nullable String asVarchar(SqlNode value) {
    return value instanceof SqlCall cast
            && cast.getKind() == SqlKind.CAST
            && cast.operand(0) instanceof SqlCharStringLiteral literal
            && of(cast.operand(1)).equals("text")
        ? of(literal) + "::character varying"
        : null;
  }

  private static boolean isArrayOfStrings(SqlNode value) {
    return value instanceof SqlCall array
        && array.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
        && array.operandCount() > 0
        && array.getOperandList().stream().allMatch(SqlCharStringLiteral.class::isInstance);
  }

  /** A value in a place where an array of string literals is of type text. */
  String asTexts(SqlNode value) {
    return isArrayOfStrings(value)
        ? ((SqlCall) value)
            .getOperandList().stream()
                .map(text -> of(text) + "::text")
                .collect(Collectors.joining(", ", "ARRAY[", "]"))
        : of(value);
  }

  /** {@code a AND b AND c} in one pair of parentheses. */
  private String chain(SqlCall call) {
    List<String> parts = new ArrayList<>();
    collect(call, parts);
    return group(String.join(" " + call.getKind() + " ", parts));
  }

  private void collect(SqlCall chain, List<String> parts) {
    for (int i = 0; i < chain.operandCount(); i++) {
      if (chain.operand(i).getKind() == chain.getKind()) {
        collect(chain.operand(i), parts);
      } else {
        parts.add(operand(chain, i));
      }
    }
  }

  private String membership(SqlCall call) {
    SqlNode set = call.operand(1);
    boolean negated = call.getKind() == SqlKind.NOT_IN;
    if (set instanceof SqlNodeList values
        && values.stream().allMatch(SqlCharStringLiteral.class::isInstance)
        && new OperandTypes(naming).stringType(call.operand(0)) instanceof String type) {
      String array =
          values.stream()
              .map(value -> of(value) + "::" + type)
              .collect(Collectors.joining(", ", "ARRAY[", "]"));
      String operator = negated ? " <> ALL (" : " = ANY (";
      return group(
          type.equals(OperandTypes.TEXT)
              ? operand(call, 0) + operator + array + ")"
              : group(operand(call, 0)) + "::text" + operator + group(array) + "::text[])");
    }
    if (set instanceof SqlNodeList values
        && !values.stream().allMatch(SqlNumericLiteral.class::isInstance)) {
      // An array of texts would not turn into labels of an enumeration.
      return group(operand(call, 0) + (negated ? " NOT IN (" : " IN (") + list(values) + ")");
    }
    if (set instanceof SqlNodeList values) {
      return group(
          operand(call, 0)
              + (negated ? " <> ALL (ARRAY[" : " = ANY (ARRAY[")
              + list(values)
              + "])");
    }
    String found = "(" + operand(call, 0) + " IN " + of(set) + ")";
    return negated ? group("NOT " + found) : found;
  }

  private String between(SqlCall call) {
    SqlBetweenOperator operator = (SqlBetweenOperator) call.getOperator();
    if (operator.flag == SqlBetweenOperator.Flag.SYMMETRIC) {
      return queries.canonical(call);
    }
    String value = operand(call, 0);
    String from = operand(call, 1);
    String to = operand(call, 2);
    return group(
        operator.isNegated()
            ? group(value + " < " + from) + " OR " + group(value + " > " + to)
            : group(value + " >= " + from) + " AND " + group(value + " <= " + to));
  }

  private String like(SqlCall call) {
    SqlLikeOperator operator = (SqlLikeOperator) call.getOperator();
    if (call.operandCount() != 2) {
      return queries.canonical(call);
    }
    String symbol = (operator.isNegated() ? "!~~" : "~~") + (operator.isCaseSensitive() ? "" : "*");
    return binary(call, symbol);
  }

  private String pattern(SqlCall call) {
    boolean negated = ((SqlPosixRegexOperator) call.getOperator()).isNegated();
    String symbol =
        (negated ? "!~" : "~")
            + (call.getKind() == SqlKind.POSIX_REGEX_CASE_INSENSITIVE ? "*" : "");
    return binary(call, symbol);
  }

  /** The windows of a query by their names. */
  String windows(SqlNodeList windows) {
    return windows.stream()
        .map(SqlWindow.class::cast)
        .map(window ->
            queries.name(Objects.requireNonNull(window.getDeclName()))
                + " AS ("
                + window(window)
                + ")")
        .collect(Collectors.joining(", "));
  }

  private String window(SqlWindow window) {
    List<String> parts = new ArrayList<>();
    if (window.getRefName() != null) {
      parts.add(queries.name(window.getRefName()));
    }
    if (!window.getPartitionList().isEmpty()) {
      parts.add("PARTITION BY " + list(window.getPartitionList()));
    }
    if (!window.getOrderList().isEmpty()) {
      parts.add("ORDER BY " + list(window.getOrderList()));
    }
    SqlNode lower = window.getLowerBound();
    if (lower != null) {
      SqlNode upper = window.getUpperBound();
      parts.add(window instanceof GroupsWindow ? "GROUPS" : window.isRows() ? "ROWS" : "RANGE");
      parts.add(
          upper == null
              ? CanonicalText.of(lower)
              : "BETWEEN " + CanonicalText.of(lower) + " AND " + CanonicalText.of(upper));
      if (!SqlWindow.isExcludeNoOthers(window.getExclude())) {
        parts.add(String.valueOf(window.getExclude().getValue()));
      }
    }
    return String.join(" ", parts);
  }
}
