package io.phenixdb.planner.binder.time;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.parser.datetime.IntervalText;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.macro.NamedArguments;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Untyped;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.scalar.Bound;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * A bound call of {@code TIME_BUCKET_GAPFILL(width, time [, zone] [, start, finish])}, and the
 * buckets that it stands for. These are the buckets of all times in a range. Each end of the range
 * comes from an argument, else from the {@link Bound}s of the time in WHERE, else from the rows.
 * Confined to one query.
 */
final class BucketSeries {
  private static final String USAGE =
      "write TIME_BUCKET_GAPFILL(width, time [, zone] [, start, finish] [, origin => time] [, \"offset\" => interval])";
  private static final int MAX_ARGUMENTS = 5;

  private final ExpressionBinder binder;
  private final Expressions make;
  private final SqlCall call;
  private final RexCall bucket;

  /** The arguments start and finish as conditions on the time; TRUE without them. */
  private final RexNode given;

  BucketSeries(ExpressionBinder binder, SqlCall call, Scope scope) {
    this.binder = binder;
    this.make = binder.make();
    this.call = call;
    NamedArguments arguments =
        new NamedArguments(
            call,
            Set.of("BUCKET_WIDTH", "TS", "TIMEZONE", "START", "FINISH", "ORIGIN", "OFFSET"),
            USAGE);
    SqlNode width = arguments.get(0, "BUCKET_WIDTH");
    SqlNode time = arguments.get(1, "TS");
    int count = arguments.placed().size();
    if (width == null || time == null || count > MAX_ARGUMENTS) {
      throw unsupported("cannot have " + call.operandCount() + " arguments");
    }
    boolean zoned =
        count == MAX_ARGUMENTS
            || (count == 3 && isText(binder.bind(arguments.placed().getLast(), scope)));
    SqlNode zone = zoned ? arguments.get(2, "TIMEZONE") : arguments.get("TIMEZONE");
    List<SqlNode> operands = zone == null ? List.of(width, time) : List.of(width, time, zone);
    RexNode value =
        binder
            .functions()
            .call(
                new Call(
                    "TIME_BUCKET", aligned(binder.bind(operands, scope), arguments, scope), call));
    if (BuiltinOperator.functionOf(value) != DatetimeFunction.TIME_BUCKET) {
      throw unsupported("needs a time that is not constant");
    }
    this.bucket = (RexCall) value;
    if (zone != null && !isText(bucket.getOperands().get(2))) {
      throw arguments.wrong(zone, "takes the name of a time zone");
    }
    List<RexNode> conditions = new ArrayList<>();
    if (arguments.get(zoned ? 3 : 2, "START") instanceof SqlNode start) {
      conditions.add(compare(SqlKind.GREATER_THAN_OR_EQUAL, time(), binder.bind(start, scope)));
    }
    if (arguments.get(zoned ? 4 : 3, "FINISH") instanceof SqlNode finish) {
      conditions.add(compare(SqlKind.LESS_THAN, time(), binder.bind(finish, scope)));
    }
    this.given = make.and(conditions);
  }

  /** The width, the time and any zone, followed by the origin and the offset that are named. */
  private List<RexNode> aligned(List<RexNode> leading, NamedArguments arguments, Scope scope) {
    List<RexNode> all = new ArrayList<>(leading);
    DataType time = typeOf(leading.get(1));
    if (arguments.get("ORIGIN") instanceof SqlNode origin) {
      all.add(typed(binder.bind(origin, scope), time));
    }
    if (arguments.get("OFFSET") instanceof SqlNode offset) {
      all.add(typed(binder.bind(offset, scope), time.isNumeric() ? time : DataType.INTERVAL));
    }
    return all;
  }

  /** Without a type, an argument would be taken for a zone. */
  private RexNode typed(RexNode argument, DataType type) {
    return Untyped.of(argument) == null ? argument : binder.coercion().convert(argument, type);
  }

  private static boolean isText(RexNode value) {
    return Untyped.of(value) != null || typeOf(value).isCharacter();
  }

  /** The bucket of a row. */
  RexNode bucket() {
    return bucket;
  }

  /** The time of a row. */
  RexNode time() {
    return bucket.getOperands().get(1);
  }

  boolean isSame(BucketSeries other) {
    return bucket.equals(other.bucket) && given.equals(other.given);
  }

  DatabaseException unsupported(String what) {
    return StatementErrors.unsupported(call, GapFilling.NAME + " " + what, USAGE);
  }

  /**
   * The array of all buckets.
   *
   * @param columns the ids of the columns of the rows
   * @param earliest the least time of the rows
   * @param latest the greatest time of the rows
   */
  RexNode starts(ImmutableBitSet columns, RexNode where, RexNode earliest, RexNode latest) {
    List<RexNode> arguments = new ArrayList<>(bucket.getOperands());
    arguments.remove(1);
    if (binder.algebra().columnsOf(arguments).intersects(columns)) {
      throw unsupported("needs one width, one zone and one origin for all rows");
    }
    End first = new End(true, columns);
    End last = new End(false, columns);
    if (RelOptUtil.conjunctions(given).stream()
        .anyMatch(each ->
            !RexLiteral.isNullLiteral(each)
                && first.of(each, false) == null
                && last.of(each, false) == null)) {
      throw unsupported("needs one start and one finish for all rows");
    }
    arguments.addAll(0, List.of(first.value(where, earliest), last.value(where, latest)));
    RelDataType array = make.arrayOf(make.type(rangeType(), true));
    return make.call(DatetimeFunction.TIME_BUCKETS, make.type(array, true), arguments);
  }

  /** The type of the ends, which holds limits beyond the type of the time. */
  private DataType rangeType() {
    return switch (typeOf(time()).kind()) {
      case DATE -> DataType.DATE;
      case TIME -> DataType.TIME;
      case TIMESTAMP -> DataType.TIMESTAMP;
      case TIMESTAMP_TZ -> DataType.TIMESTAMP_TZ;
      default -> DataType.BIGINT;
    };
  }

  private RexNode compare(SqlKind kind, RexNode left, RexNode right) {
    return binder.comparisons().compare(kind, left, right, call);
  }

  /** A value before the conversions to wider types that a comparison adds. */
  private static RexNode narrow(RexNode value) {
    if (!ConversionOperator.isConversion(value)) {
      return value;
    }
    RexNode operand = ((RexCall) value).getOperands().getFirst();
    return typeOf(value).equals(WiderTypes.of(typeOf(operand), typeOf(value)))
        ? narrow(operand)
        : value;
  }

  /** The first or the last time of the range. Both belong to it. */
  private final class End {
    private final boolean isFirst;
    private final ImmutableBitSet columns;

    End(boolean isFirst, ImmutableBitSet columns) {
      this.isFirst = isFirst;
      this.columns = columns;
    }

    /** An argument that is NULL counts as absent. */
    RexNode value(RexNode where, RexNode ofRows) {
      RexNode otherwise =
          of(where, false) instanceof RexNode limited
              ? limited
              : binder.coercion().convert(ofRows, rangeType());
      RexNode argument = of(given, false);
      if (argument == null) {
        return otherwise;
      }
      return argument.getType().isNullable()
          ? make.coalesce(List.of(argument, otherwise))
          : argument;
    }

    /** The end of the times for which a condition is true, or false if negated; null for none. */
    @Nullable RexNode of(RexNode condition, boolean negated) {
      return switch (condition.getKind()) {
        case NOT -> of(((RexCall) condition).getOperands().getFirst(), !negated);
        case AND, OR -> combined((RexCall) condition, negated);
        default ->
            Bound.of(condition).stream()
                .map(bound -> negated ? bound.negated() : bound)
                .filter(this::applies)
                .findFirst()
                .map(this::nearest)
                .orElse(null);
      };
    }

    /** The tightest end of conditions that all hold, and the widest end of alternatives. */
    private @Nullable RexNode combined(RexCall conditions, boolean negated) {
      boolean allHold = conditions.isA(SqlKind.AND) != negated;
      List<RexNode> ends =
          conditions.getOperands().stream()
              .flatMap(operand -> Stream.ofNullable(of(operand, negated)))
              .toList();
      if (ends.isEmpty() || (!allHold && ends.size() < conditions.getOperands().size())) {
        return null;
      }
      return ends.size() == 1
          ? ends.getFirst()
          : binder
              .functions()
              .call(new Call(allHold == isFirst ? "GREATEST" : "LEAST", ends, call));
    }

    private boolean applies(Bound bound) {
      return (isFirst ? bound.isLower() : bound.isUpper())
          && narrow(bound.value()).equals(narrow(time()))
          && !binder.algebra().columnsOf(List.of(bound.limit())).intersects(columns);
    }

    /** The time next to a limit that satisfies it. The conversion of a finer limit may round. */
    private RexNode nearest(Bound bound) {
      DataType type = typeOf(bound.limit());
      if (type.kind() == rangeType().kind() || Casts.isInteger(type)) {
        RexNode limit = binder.coercion().convert(bound.limit(), rangeType());
        return bound.isStrict() ? inward(limit) : limit;
      }
      SqlKind inclusive = isFirst ? SqlKind.GREATER_THAN_OR_EQUAL : SqlKind.LESS_THAN_OR_EQUAL;
      return make.once(
          bound.limit(),
          limit -> {
            RexNode rounded = binder.coercion().convert(limit, rangeType());
            RexNode fits = compare(bound.isStrict() ? bound.kind() : inclusive, rounded, limit);
            return make.choice(List.of(fits), List.of(rounded, inward(rounded)));
          });
    }

    /** The neighbour of a time towards the other end. */
    private RexNode inward(RexNode time) {
      RexNode unit =
          rangeType().isNumeric() || rangeType().equals(DataType.DATE)
              ? make.integer(1)
              : binder.coercion().literals().interval(new IntervalText(0, 0, 1), false);
      return binder.call(isFirst ? "+" : "-", call, time, unit);
    }
  }
}
