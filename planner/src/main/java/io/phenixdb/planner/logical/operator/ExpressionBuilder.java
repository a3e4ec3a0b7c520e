package io.phenixdb.planner.logical.operator;

import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexExecutor;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.DateString;
import org.apache.calcite.util.NlsString;
import org.apache.calcite.util.TimestampString;
import org.jspecify.annotations.Nullable;

/** Calcite's builder of expressions, with constants of all our types. Confined to one statement. */
public final class ExpressionBuilder extends RexBuilder {
  /** For Calcite's simplifier, which would compute constants by other rules than the executor. */
  public static final RexExecutor NO_FOLDING = (_, constants, reduced) -> reduced.addAll(constants);

  private static final long MICROS_PER_MILLI = 1_000;
  private static final long MILLIS_PER_DAY = 86_400_000;
  private static final long FIRST_DAY = LocalDate.of(1, 1, 1).toEpochDay();
  private static final long LAST_DAY = LocalDate.of(9999, 12, 31).toEpochDay();

  private final Map<List<Object>, RexNode> opaque = new HashMap<>();
  private int volatileOperators;

  /** A builder over the planner's types. */
  public ExpressionBuilder(PhenixTypeFactory types) {
    super(types);
  }

  /**
   * A constant. It is a literal of Calcite only where Calcite holds the value exactly and orders it
   * as the executor does.
   *
   * @param value in the layout of the type, or null
   */
  public RexNode makeConstant(@Nullable Object value, RelDataType type) {
    if (value == null) {
      return makeNullLiteral(type);
    }
    RelDataType notNull =
        type.isNullable() ? typeFactory.createTypeWithNullability(type, false) : type;
    DataType storage = TypeMapping.dataType(type);
    RexNode literal = literal(value, storage, notNull);
    if (literal != null) {
      return literal;
    }
    Expression.Constant constant = new Expression.Constant(value, storage);
    return opaque.computeIfAbsent(
        List.of(constant, notNull),
        _ -> makeCall(notNull, new ConstantOperator(constant, notNull, opaque.size()), List.of()));
  }

  /** A call that rules leave as it is; see {@link VolatileOperator}. */
  public RexNode makeVolatile(RelDataType type, SqlOperator operator, List<RexNode> operands) {
    return makeCall(type, new VolatileOperator(operator, type, volatileOperators++), operands);
  }

  /** A value as a volatile call that equals no other. */
  public RexNode makeVolatile(RexNode value) {
    return makeVolatile(value.getType(), SqlStdOperatorTable.CAST, List.of(value));
  }

  /** A text of a VARCHAR type. */
  public RexLiteral makeText(String text, RelDataType type) {
    return makeLiteral(
        new NlsString(
            text, type.getCharset() == null ? null : type.getCharset().name(), type.getCollation()),
        type,
        SqlTypeName.CHAR);
  }

  private @Nullable RexNode literal(Object value, DataType storage, RelDataType type) {
    return switch (storage.kind()) {
      case BOOLEAN -> makeLiteral((Long) value != 0);
      case TINYINT, SMALLINT, INTEGER, BIGINT ->
          makeExactLiteral(BigDecimal.valueOf((Long) value), type);
      case DECIMAL ->
          makeExactLiteral(
              new BigDecimal(
                  value instanceof Long small
                      ? BigInteger.valueOf(small)
                      : new BigInteger((byte[]) value),
                  storage.scale()),
              type);
      case DOUBLE, REAL ->
          Double.isFinite((Double) value) && !value.equals(-0.0)
              ? makeLiteral((Double) value, type, SqlTypeName.DOUBLE)
              : null;
      case VARCHAR -> {
        String text = new String((byte[]) value, StandardCharsets.UTF_8);
        // Java orders surrogates below the characters that follow them.
        yield text.chars().anyMatch(unit -> unit >= Character.MIN_SURROGATE)
            ? null
            : makeText(text, type);
      }
      case DATE ->
          isPlainDay((Long) value)
              ? makeDateLiteral(DateString.fromDaysSinceEpoch(((Long) value).intValue()))
              : null;
      case TIMESTAMP, TIMESTAMP_TZ -> {
        long micros = (Long) value;
        long millis = Math.floorDiv(micros, MICROS_PER_MILLI);
        yield micros % MICROS_PER_MILLI == 0 && isPlainDay(Math.floorDiv(millis, MILLIS_PER_DAY))
            ? makeLiteral(TimestampString.fromMillisSinceEpoch(millis), type, type.getSqlTypeName())
            : null;
      }
      default -> null;
    };
  }

  private static boolean isPlainDay(long day) {
    return day >= FIRST_DAY && day <= LAST_DAY;
  }

  @Override
  public RexNode makeCall(
      SqlParserPos position, SqlOperator operator, List<? extends RexNode> operands) {
    CancelPoint.check();
    return operator.getKind() == SqlKind.IS_NOT_FALSE
        ? isNotFalse(position, operator, operands.getFirst())
        : super.makeCall(
            position,
            operator,
            operator.getKind() == SqlKind.SEARCH ? ofSearch(operands) : operands);
  }

  @Override
  public RexNode makeCall(
      SqlParserPos position, RelDataType type, SqlOperator operator, List<RexNode> operands) {
    CancelPoint.check();
    return operator.getKind() == SqlKind.IS_NOT_FALSE
        ? isNotFalse(position, operator, operands.getFirst())
        : super.makeCall(
            position,
            type,
            operator,
            operator.getKind() == SqlKind.SEARCH ? ofSearch(operands) : operands);
  }

  /**
   * The operands of a search in ranges, with a Boolean hidden in a function. In a filter, Calcite's
   * simplifier would take its NULL for FALSE, which may lie in the ranges.
   */
  private List<RexNode> ofSearch(List<? extends RexNode> operands) {
    if (operands.getFirst().getType().getSqlTypeName() != SqlTypeName.BOOLEAN
        || BuiltinOperator.functionOf(operands.getFirst()) != null) {
      return List.copyOf(operands);
    }
    RelDataType type = operands.getFirst().getType();
    return List.of(
        makeCall(
            type, new BuiltinOperator(LogicOperator.COALESCE, type), List.of(operands.getFirst())),
        operands.getLast());
  }

  /**
   * Applies IS NOT FALSE to each part of a conjunction or disjunction. From {@code (a > 1 AND a IS
   * NOT NULL) IS NOT FALSE} Calcite's simplifier would drop the second condition, although it makes
   * the result false for NULL.
   */
  private RexNode isNotFalse(SqlParserPos position, SqlOperator operator, RexNode condition) {
    if (condition.getKind() != SqlKind.AND && condition.getKind() != SqlKind.OR) {
      return super.makeCall(position, operator, List.of(condition));
    }
    RexCall call = (RexCall) condition;
    List<RexNode> parts =
        call.getOperands().stream().map(part -> isNotFalse(position, operator, part)).toList();
    return super.makeCall(position, call.getOperator(), parts);
  }
}
