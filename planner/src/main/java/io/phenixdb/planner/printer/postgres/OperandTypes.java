package io.phenixdb.planner.printer.postgres;

import io.phenixdb.parser.expression.AtTimeZone;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * The string types to which PostgreSQL converts operands. It shows those conversions in the text of
 * a definition, and schema tools compare such texts. A type is given only where no overload can
 * change it. Immutable.
 */
record OperandTypes(ObjectNaming naming) {
  static final String TEXT = "text";
  static final String VARCHAR = "character varying";

  /** The types of the first parameters of built-in functions that return text. */
  private static final Map<String, List<String>> TEXT_FUNCTIONS =
      Map.ofEntries(
          texts("lower", 1),
          texts("upper", 1),
          texts("initcap", 1),
          texts("md5", 1),
          texts("left", 1),
          texts("right", 1),
          texts("split_part", 2),
          texts("replace", 3),
          texts("translate", 3),
          texts("regexp_replace", 4));

  private static final Set<String> TEXT_SEARCH =
      Set.of(
          "to_tsvector",
          "to_tsquery",
          "plainto_tsquery",
          "phraseto_tsquery",
          "websearch_to_tsquery");

  private static Map.Entry<String, List<String>> texts(String function, int count) {
    return Map.entry(function, Collections.nCopies(count, TEXT));
  }

  /** The type to which an operand is converted, or null if that is not known. */
  @Nullable String expected(SqlCall call, int index) {
    if (call.getOperator() instanceof AtTimeZone) {
      return index == 0 ? TEXT : null;
    }
    if (isStringOperator(call)) {
      return common(call.getOperandList()) == null ? null : TEXT;
    }
    if (call.getOperator().getName().equalsIgnoreCase("coalesce")) {
      return common(call.getOperandList());
    }
    List<String> parameters = parameters(call);
    return index < parameters.size() ? parameters.get(index) : null;
  }

  private static boolean isStringOperator(SqlCall call) {
    return call.operandCount() == 2
        && (call.isA(SqlKind.BINARY_COMPARISON)
            || call.isA(
                Set.of(
                    SqlKind.LIKE,
                    SqlKind.POSIX_REGEX_CASE_SENSITIVE,
                    SqlKind.POSIX_REGEX_CASE_INSENSITIVE))
            || call.getOperator().getName().equals("||"));
  }

  private List<String> parameters(SqlCall call) {
    if (signature(call) instanceof ObjectNaming.Signature declared) {
      return declared.parameters();
    }
    String name = builtInName(call);
    if (TEXT_SEARCH.contains(name)) {
      return call.operandCount() == 2 ? List.of("regconfig", TEXT) : List.of(TEXT);
    }
    if (Set.of("timezone", "length", "char_length").contains(name)) {
      return List.of(TEXT);
    }
    if (name.startsWith("jsonb_path_")) {
      return List.of("jsonb", "jsonpath");
    }
    return switch (Objects.requireNonNullElse(ExpressionText.symbol(call), "")) {
      case "->", "->>" -> List.of("", TEXT);
      case "#>", "#>>", "#-" -> List.of("", "text[]");
      case "@?" -> List.of("jsonb", "jsonpath");
      default -> TEXT_FUNCTIONS.getOrDefault(name, List.of());
    };
  }

  /** {@link #TEXT} or {@link #VARCHAR} if a value is known to be of that type; else null. */
  @Nullable String stringType(SqlNode value) {
    String type =
        switch (value) {
          case SqlIdentifier name -> name.isSimple() ? naming.typeOf(name.getSimple()) : null;

          case SqlCall call -> resultType(call);
          default -> null;
        };
    return TEXT.equals(type)
        ? TEXT
        : type != null && type.matches(VARCHAR + "(\\(\\d+\\))?") ? VARCHAR : null;
  }

  private @Nullable String resultType(SqlCall call) {
    if (call.getKind() == SqlKind.CAST) {
      return call.operand(1) instanceof SqlDataTypeSpec type ? TypeText.of(type, naming) : null;
    }
    if (signature(call) instanceof ObjectNaming.Signature declared) {
      return declared.result();
    }
    if (call.getOperator().getName().equals("||") || builtInName(call).equals("coalesce")) {
      return expected(call, 0);
    }
    String symbol = ExpressionText.symbol(call);
    boolean ofTexts =
        TEXT_FUNCTIONS.containsKey(builtInName(call))
            && call.operandCount() > 0
            && stringType(call.operand(0)) != null;
    return ofTexts || "->>".equals(symbol) || "#>>".equals(symbol) ? TEXT : null;
  }

  /** The type of the first value that has one, if all others are strings or untyped literals. */
  private @Nullable String common(List<SqlNode> values) {
    String common = null;
    for (SqlNode value : values) {
      if (!(value instanceof SqlCharStringLiteral)) {
        String own = stringType(value);
        if (own == null) {
          return null;
        }
        common = common == null ? own : common;
      }
    }
    return common;
  }

  private ObjectNaming.@Nullable Signature signature(SqlCall call) {
    List<String> name = call.getOperator().getNameAsId().names;
    return naming.signature(
        new QualifiedName(name.size() == 1 ? "" : name.getFirst(), name.getLast()),
        call.operandCount());
  }

  private static String builtInName(SqlCall call) {
    return ExpressionText.isBuiltIn(call)
        ? call.getOperator().getName().toLowerCase(Locale.ROOT)
        : "";
  }
}
