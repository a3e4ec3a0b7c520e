package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.planner.logical.type.CastContext;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Comparisons with both operands in one type. Where a constant can take the other operand's type it
 * does, so that a column stays bare for indexes and zone maps. Confined to one statement.
 */
public final class Comparisons {
  /** PostgreSQL compares these by a measure such as the area, and our keys by their coordinates. */
  private static final Set<ExtendedKind> MEASURED =
      Set.of(
          ExtendedKind.LINE,
          ExtendedKind.LSEG,
          ExtendedKind.BOX,
          ExtendedKind.PATH,
          ExtendedKind.CIRCLE);

  private final Coercion coercion;
  private final CommonTypes commonTypes;
  private final Expressions make;

  /** Two values that can be compared as they are. */
  public record Pair(RexNode left, RexNode right) {}

  /** Comparisons over a statement's conversions. */
  public Comparisons(Coercion coercion) {
    this.coercion = coercion;
    this.commonTypes = new CommonTypes(coercion);
    this.make = coercion.make();
  }

  /**
   * A comparison; 42883 if the types cannot be compared.
   *
   * @param kind one of the six comparisons, or IS [NOT] DISTINCT FROM
   */
  public RexNode compare(SqlKind kind, RexNode left, RexNode right, SqlNode place) {
    TypingTrace.comparison(kind, left, right);
    Pair pair = withRealLimit(kind, left, right);
    pair = pair == null ? comparable(kind, left, right, place) : pair;
    boolean anyNull =
        RexLiteral.isNullLiteral(pair.left()) || RexLiteral.isNullLiteral(pair.right());
    if (kind != SqlKind.IS_DISTINCT_FROM && kind != SqlKind.IS_NOT_DISTINCT_FROM) {
      return anyNull
          ? make.nullOf(DataType.BOOLEAN)
          : make.condition(operator(kind), pair.left(), pair.right());
    }
    return anyNull
        ? make.test(
            kind == SqlKind.IS_DISTINCT_FROM
                ? SqlStdOperatorTable.IS_NOT_NULL
                : SqlStdOperatorTable.IS_NULL,
            RexLiteral.isNullLiteral(pair.left()) ? pair.right() : pair.left())
        : make.test(operator(kind), pair.left(), pair.right());
  }

  private static SqlOperator operator(SqlKind kind) {
    return RelOptUtil.op(kind, SqlStdOperatorTable.EQUALS);
  }

  /**
   * A comparison of rows, field by field (ISO/IEC 9075-2, 8.2); 42601 for rows of unequal length.
   */
  public RexNode compare(SqlKind kind, List<RexNode> left, List<RexNode> right, SqlNode place) {
    if (left.size() != right.size()) {
      throw StatementErrors.at(
          place,
          SqlState.SYNTAX_ERROR,
          "a row of " + left.size() + " values cannot be compared with one of " + right.size());
    }
    if (left.isEmpty()) {
      throw StatementErrors.unsupported(place, "rows without fields cannot be compared", null);
    }
    Supplier<List<RexNode>> each =
        () ->
            IntStream.range(0, left.size())
                .mapToObj(i -> compare(kind, left.get(i), right.get(i), place))
                .toList();
    return switch (kind) {
      case EQUALS, IS_NOT_DISTINCT_FROM -> make.and(each.get());
      case NOT_EQUALS, IS_DISTINCT_FROM -> make.or(each.get());
      default -> ordered(kind, left, right, place);
    };
  }

  /** {@code (a, b) < (1, 2)} is {@code a < 1 OR (a = 1 AND b < 2)}. */
  private RexNode ordered(SqlKind kind, List<RexNode> left, List<RexNode> right, SqlNode place) {
    SqlKind strict =
        kind == SqlKind.LESS_THAN || kind == SqlKind.LESS_THAN_OR_EQUAL
            ? SqlKind.LESS_THAN
            : SqlKind.GREATER_THAN;
    RexNode result = compare(kind, left.getLast(), right.getLast(), place);
    for (int i = left.size() - 2; i >= 0; i--) {
      RexNode first = Expressions.repeatable(left.get(i), place);
      RexNode second = Expressions.repeatable(right.get(i), place);
      RexNode rest = result;
      BinaryOperator<RexNode> decided =
          (one, other) ->
              make.or(
                  List.of(
                      compare(strict, one, other, place),
                      make.and(List.of(compare(SqlKind.EQUALS, one, other, place), rest))));
      result =
          RexUtil.isDeterministic(first)
              ? make.once(second, value -> decided.apply(first, value))
              : make.once(first, value -> decided.apply(value, second));
    }
    return result;
  }

  /** Two operands in types that the executor compares; 42883 if there are none. */
  public Pair comparable(SqlKind kind, RexNode givenLeft, RexNode givenRight, SqlNode place) {
    List<RexNode> operands = coercion.declared(List.of(givenLeft, givenRight));
    RexNode left = beside(operands.getFirst(), operands.getLast());
    RexNode right = beside(operands.getLast(), left);
    DataType first = typeOf(left);
    DataType second = typeOf(right);
    if (first.extension() instanceof ExtendedKind figure && MEASURED.contains(figure)) {
      throw StatementErrors.unsupported(
          place,
          "comparing values of type " + figure.typeName() + " is not supported",
          "use ~=, or compare their area, length or npoints");
    }
    if (first.equals(second) || (Casts.isText(first) && Casts.isText(second))) {
      return coercion.padding().compared(left, right);
    }
    if (BlankPadding.areArraysOfTexts(left, right)) {
      Pair texts = coercion.padding().compared(left, right);
      left = texts.left();
      right = texts.right();
    }
    RexNode same = coercion.literals().exactly(right, first);
    if (same != null) {
      return new Pair(left, same);
    }
    same = coercion.literals().exactly(left, second);
    if (same != null) {
      return new Pair(same, right);
    }
    if ((Casts.isInteger(first) && Casts.isInteger(second))
        || (first.kind() == second.kind() && Casts.isMoment(first))) {
      return new Pair(left, right);
    }
    if (isBeyondTimestamps(left, second) || isBeyondTimestamps(right, first)) {
      return new Pair(
          coercion.convert(left, DataType.DATE), coercion.convert(right, DataType.DATE));
    }
    Coercion.requireDimension(first, second, place);
    RelDataType common =
        exceedsDecimal(first, second) && (RexUtil.isConstant(left) || RexUtil.isConstant(right))
            ? make.type(DataType.NUMERIC, false)
            : commonTypes.of(left.getType(), right.getType());
    DataType lenient =
        common != null ? null : Objects.requireNonNullElse(lenient(first, second), DataType.NULL);
    if (DataType.NULL.equals(lenient)) {
      lenient = lenient(second, first);
    }
    if (common == null && lenient == null) {
      throw OverloadResolver.undefined(
          kind.name().startsWith("IS_") ? "=" : kind.sql,
          List.of(left, right),
          place,
          "cast one of the operands");
    }
    RelDataType type = common != null ? common : make.type(Objects.requireNonNull(lenient), false);
    return new Pair(coercion.convert(left, type), coercion.convert(right, type));
  }

  /** Whether no DECIMAL holds all values of two exact types. */
  static boolean exceedsDecimal(DataType left, DataType right) {
    DataType first = WiderTypes.asDecimal(left);
    DataType second = WiderTypes.asDecimal(right);
    return first.kind() == TypeKind.DECIMAL
        && second.kind() == TypeKind.DECIMAL
        && Math.max(first.precision() - first.scale(), second.precision() - second.scale())
                + Math.max(first.scale(), second.scale())
            > DataType.MAX_DECIMAL_PRECISION;
  }

  private RexNode beside(RexNode value, RexNode other) {
    if (!Expressions.isFlexible(value)) {
      return value;
    }
    RelDataType type =
        Expressions.isFlexible(other) ? make.type(DataType.VARCHAR, true) : other.getType();
    if (typeOf(other).is(ExtendedKind.CIDR) && Untyped.textOf(value) != null) {
      return besideNetwork(value);
    }
    return Untyped.of(value) != null ? coercion.like(value, type) : coercion.convert(value, type);
  }

  /** A string beside a CIDR is an INET. It is read as a CIDR if it is one, to let indexes serve. */
  private RexNode besideNetwork(RexNode string) {
    RexNode address = coercion.convert(string, DataType.INET);
    try {
      return coercion.convert(string, DataType.CIDR);
    } catch (DatabaseException hasHostBits) {
      return address;
    }
  }

  /**
   * The type in which text is compared with another value, an integer with a BOOLEAN, or a time
   * with an interval; or null.
   */
  private static @Nullable DataType lenient(DataType converted, DataType other) {
    if (Casts.isInteger(converted) && other.kind() == TypeKind.BOOLEAN) {
      return other;
    }
    if (converted.kind() == TypeKind.TIME && Parameters.isAnyInterval(other)) {
      return DataType.INTERVAL;
    }
    if (!Casts.isText(converted) || Casts.context(converted, other) != CastContext.LENIENT) {
      return null;
    }
    return other.kind() == TypeKind.DECIMAL ? DataType.NUMERIC : other;
  }

  /**
   * A REAL beside an exact number, with a REAL in place of that number where the comparison means
   * the same: {@code x > 0.1} holds for the values above the largest REAL that is less than 0.1.
   */
  private @Nullable Pair withRealLimit(SqlKind kind, RexNode left, RexNode right) {
    if (typeOf(right).kind() == TypeKind.REAL && typeOf(left).kind() != TypeKind.REAL) {
      Pair reversed = withRealLimit(kind.reverse(), right, left);
      return reversed == null ? null : new Pair(reversed.right(), reversed.left());
    }
    if (typeOf(left).kind() != TypeKind.REAL
        || !(right instanceof RexLiteral literal)
        || !(literal.getValue() instanceof BigDecimal wanted)
        || !Float.isFinite(wanted.floatValue())) {
      return null;
    }
    float nearest = wanted.floatValue();
    int order = Double.compare(nearest, wanted.doubleValue());
    float limit =
        order == 0
            ? nearest
            : switch (kind) {
              case GREATER_THAN, LESS_THAN_OR_EQUAL -> order < 0 ? nearest : Math.nextDown(nearest);
              case GREATER_THAN_OR_EQUAL, LESS_THAN -> order > 0 ? nearest : Math.nextUp(nearest);
              default -> Float.NaN;
            };
    return Float.isFinite(limit)
        ? new Pair(left, make.builder().makeConstant((double) limit, left.getType()))
        : null;
  }

  /**
   * Whether a constant date is too late to become a timestamp. It is then compared with the
   * timestamp's date.
   */
  private static boolean isBeyondTimestamps(RexNode date, DataType other) {
    return Casts.isMoment(other)
        && typeOf(date).kind() == TypeKind.DATE
        && date instanceof RexCall call
        && call.getOperator() instanceof ConstantOperator known
        && known.constant().value() instanceof Long day
        && day > TimeUnit.MICROSECONDS.toDays(Long.MAX_VALUE)
        && !Infinity.is(TypeKind.DATE, day);
  }
}
