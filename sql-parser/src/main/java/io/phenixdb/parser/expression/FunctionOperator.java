package io.phenixdb.parser.expression;

import io.phenixdb.parser.tree.BuiltInName;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.InferTypes;
import org.jspecify.annotations.Nullable;

/**
 * An operator that is an alias of a function of two arguments. The parser replaces it by a call of
 * the function.
 */
public final class FunctionOperator extends SqlBinaryOperator {
  /** That of multiplication; see {@link JsonPrecedence}. */
  private static final int TIGHT_JSON_PRECEDENCE = 60;

  /** Looser than arithmetic, tighter than comparisons. */
  private static final int LOOSE_PRECEDENCE = 36;

  /** Tighter than arithmetic. */
  private static final int TIGHT_PRECEDENCE = 70;

  /** {@code json -> key}: a member or element as JSON. */
  public static final FunctionOperator FIELD = of("->", "json_field", LOOSE_PRECEDENCE);

  /** {@code json ->> key}: a member or element as text. */
  public static final FunctionOperator FIELD_TEXT = of("->>", "json_field_text", LOOSE_PRECEDENCE);

  /** {@code json #> '{a,b}'}: what a path leads to as JSON. */
  public static final FunctionOperator PATH = of("#>", "json_path", LOOSE_PRECEDENCE);

  /** {@code json #>> '{a,b}'}: what a path leads to as text. */
  public static final FunctionOperator PATH_TEXT = of("#>>", "json_path_text", LOOSE_PRECEDENCE);

  /** {@code json #- '{a,b}'}: a value without what a path leads to. */
  public static final FunctionOperator REMOVE_PATH = of("#-", "json_remove_path", LOOSE_PRECEDENCE);

  /** {@code json ?? 'a'}: whether there is a member or text; PostgreSQL's {@code ?}. */
  public static final FunctionOperator HAS = of("??", "jsonb_exists", LOOSE_PRECEDENCE);

  /** {@code json ??| array}: whether there is any of them. */
  public static final FunctionOperator HAS_ANY = of("??|", "jsonb_exists_any", LOOSE_PRECEDENCE);

  /** {@code json ??& array}: whether there are all of them. */
  public static final FunctionOperator HAS_ALL = of("??&", "jsonb_exists_all", LOOSE_PRECEDENCE);

  /**
   * {@code json @? path}: whether the path leads to anything; errors of the values do not count.
   */
  public static final FunctionOperator PATH_EXISTS = of("@?", "json_path_found", LOOSE_PRECEDENCE);

  /** {@code json @@ path}: what a path that is a condition says. */
  public static final FunctionOperator PATH_MATCH = of("@@", "json_path_matched", LOOSE_PRECEDENCE);

  /** {@code text ^@ prefix}. */
  public static final FunctionOperator STARTS_WITH = of("^@", "starts_with", LOOSE_PRECEDENCE);

  /** {@code a @> b}: an array or JSON value holds all of another. */
  public static final FunctionOperator CONTAINS = of("@>", "contains_all", LOOSE_PRECEDENCE);

  /** {@code a <@ b}: the same with the sides exchanged. */
  public static final FunctionOperator CONTAINED =
      new FunctionOperator("<@", "contains_all", LOOSE_PRECEDENCE, true);

  /** {@code a && b}: two arrays have an element in common. */
  public static final FunctionOperator OVERLAP = of("&&", "arrays_overlap", LOOSE_PRECEDENCE);

  /** {@code a & b}; see {@link BitwiseAnd}. */
  static final FunctionOperator BIT_AND = of("&", "bitand", LOOSE_PRECEDENCE);

  static final FunctionOperator TIGHT_BIT_AND =
      of("&", "bitand", SqlStdOperatorTable.BITAND_OPERATOR.getLeftPrec());

  /** {@code a | b}. */
  public static final FunctionOperator BIT_OR = of("|", "bitor", LOOSE_PRECEDENCE);

  /** {@code a # b}: exclusive or. */
  public static final FunctionOperator BIT_XOR = of("#", "bitxor", LOOSE_PRECEDENCE);

  /** {@code a >> b}. */
  public static final FunctionOperator SHIFT_RIGHT = of(">>", "rightshift", LOOSE_PRECEDENCE);

  /** {@code a || b}: texts, arrays or JSON values put together; what they are is seen later. */
  public static final SqlBinaryOperator JOINED =
      new SqlBinaryOperator(
          "||", SqlKind.OTHER, LOOSE_PRECEDENCE, true, null, InferTypes.FIRST_KNOWN, null);

  /** {@code a ^ b}: a to the power of b. */
  public static final FunctionOperator POWER = of("^", "power", TIGHT_PRECEDENCE);

  /** {@code moment AT TIME ZONE zone}. */
  public static final FunctionOperator AT_TIME_ZONE =
      new FunctionOperator("AT TIME ZONE", AtTimeZone.FUNCTION, TIGHT_PRECEDENCE, true);

  /**
   * The operators of rows, ranges, networks and trigrams, with the names of PostgreSQL's functions.
   */
  private static final Map<String, String> OF_TYPES =
      Map.ofEntries(
          Map.entry("*=", "record_image_eq"),
          Map.entry("*<>", "record_image_ne"),
          Map.entry("*<", "record_image_lt"),
          Map.entry("*<=", "record_image_le"),
          Map.entry("*>", "record_image_gt"),
          Map.entry("*>=", "record_image_ge"),
          Map.entry("@", "ltxtq_exec"),
          Map.entry("~=", "same_figure"),
          Map.entry("<<|", "figure_below"),
          Map.entry("|>>", "figure_above"),
          Map.entry("<<=", "network_subeq"),
          Map.entry(">>=", "network_supeq"),
          Map.entry("-|-", "range_adjacent"),
          Map.entry("&<", "range_overleft"),
          Map.entry("&>", "range_overright"),
          Map.entry("<%", "word_similarity_op"),
          Map.entry("%>", "word_similarity_commutator_op"),
          Map.entry("<<%", "strict_word_similarity_op"),
          Map.entry("%>>", "strict_word_similarity_commutator_op"),
          Map.entry("<<->", "word_similarity_dist_op"),
          Map.entry("<<<->", "strict_word_similarity_dist_op"));

  private static final Set<String> FUNCTIONS =
      Stream.of(
              FIELD,
              FIELD_TEXT,
              PATH,
              PATH_TEXT,
              REMOVE_PATH,
              HAS,
              HAS_ANY,
              HAS_ALL,
              CONTAINS,
              OVERLAP,
              BIT_AND,
              BIT_OR,
              BIT_XOR,
              SHIFT_RIGHT)
          .map(operator -> operator.function)
          .collect(Collectors.toUnmodifiableSet());

  private static final Set<String> JSON_ACCESS = Set.of("->", "->>", "#>", "#>>", "#-");

  private final String function;
  private final boolean exchanged;

  private FunctionOperator(String symbol, String function, int precedence, boolean exchanged) {
    super(symbol, SqlKind.OTHER, precedence, true, null, InferTypes.FIRST_KNOWN, null);
    this.function = function;
    this.exchanged = exchanged;
  }

  private static FunctionOperator of(String symbol, String function, int precedence) {
    return new FunctionOperator(symbol, function, precedence, false);
  }

  /** Returns the operator of a symbol that only rows, ranges, networks or trigrams have. */
  public static FunctionOperator ofType(String symbol) {
    return of(symbol, Objects.requireNonNull(OF_TYPES.get(symbol)), LOOSE_PRECEDENCE);
  }

  /** Whether a function, by its name in lower case, is written as a symbol as a rule. */
  public static boolean isSymbol(String function) {
    return FUNCTIONS.contains(function);
  }

  /** A call of a built-in function by its name. */
  public static SqlCall call(String function, SqlParserPos position, List<SqlNode> arguments) {
    return new SqlUnresolvedFunction(
            new BuiltInName(function, position),
            null,
            null,
            null,
            null,
            SqlFunctionCategory.USER_DEFINED_FUNCTION)
        .createCall(position, arguments);
  }

  @Override
  public int getLeftPrec() {
    return bindsTightly() ? leftPrec(TIGHT_JSON_PRECEDENCE, true) : super.getLeftPrec();
  }

  @Override
  public int getRightPrec() {
    return bindsTightly() ? rightPrec(TIGHT_JSON_PRECEDENCE, true) : super.getRightPrec();
  }

  private boolean bindsTightly() {
    return JSON_ACCESS.contains(getName()) && JsonPrecedence.isTight();
  }

  @Override
  @SuppressWarnings("NullAway") // both operands are there, Calcite's annotation does not say so
  public SqlCall createCall(
      @Nullable SqlLiteral functionQualifier,
      SqlParserPos position,
      @Nullable SqlNode... operands) {
    List<SqlNode> arguments =
        exchanged ? List.of(operands[1], operands[0]) : List.of(operands[0], operands[1]);
    return function.equals(AtTimeZone.FUNCTION)
        ? new AtTimeZone(position).createCall(position, arguments)
        : call(function, position, arguments);
  }
}
