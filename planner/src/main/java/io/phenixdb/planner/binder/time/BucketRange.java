package io.phenixdb.planner.binder.time;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.atMost;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.less;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.truth;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.expression.MomentTexts;
import io.phenixdb.planner.binder.macro.NamedArguments;
import io.phenixdb.planner.logical.operator.TimeBucketCalls;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlBetweenOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/**
 * The range of the buckets of TIME_BUCKET_GAPFILL: from its arguments, else from the conditions on
 * its time in WHERE, else from the first to the last existing bucket. Confined to one query.
 */
final class BucketRange {
  private static final String USAGE =
      "write TIME_BUCKET_GAPFILL(width, time [, zone] [, start, finish])";

  private final SqlCall bucket;
  private final @Nullable SqlNode zone;
  private final List<SqlNode> starts = new ArrayList<>();
  private final List<End> ends = new ArrayList<>();

  private record End(SqlNode time, boolean included) {}

  /**
   * The range of a call.
   *
   * @param call {@code TIME_BUCKET_GAPFILL(width, time [, zone] [, start, finish])}
   */
  BucketRange(SqlCall call, @Nullable SqlNode where) {
    NamedArguments given =
        new NamedArguments(
            call, Set.of("BUCKET_WIDTH", "TS", "TIMEZONE", "START", "FINISH"), USAGE);
    SqlNode width = given.get(0, "BUCKET_WIDTH");
    SqlNode time = given.get(1, "TS");
    int count = given.placed().size();
    if (width == null || time == null || count > 5) {
      throw StatementErrors.unsupported(
          call, "TIME_BUCKET_GAPFILL with " + call.operandCount() + " arguments", USAGE);
    }
    boolean zoned = count == 3 || count == 5;
    this.zone = zoned ? given.get(2, "TIMEZONE") : given.get("TIMEZONE");
    this.bucket = bucket(time, call.getParserPosition(), width);
    find(where, time);
    // NULL leaves a bound to the conditions.
    SqlNode first = given.get(zoned ? 3 : 2, "START");
    SqlNode last = given.get(zoned ? 4 : 3, "FINISH");
    if (first != null && !SqlUtil.isNullLiteral(first, true)) {
      starts.clear();
      starts.add(first);
    }
    if (last != null && !SqlUtil.isNullLiteral(last, true)) {
      ends.clear();
      ends.add(new End(last, false));
    }
  }

  /** Whether the buckets are ranges of integers. */
  boolean isOfIntegers() {
    return bucket.operand(0) instanceof SqlNumericLiteral;
  }

  /** {@code TIME_BUCKET(width, time [, zone])}. */
  private SqlCall bucket(SqlNode time, SqlParserPos position, SqlNode width) {
    List<SqlNode> operands = new ArrayList<>(List.of(width, time));
    if (zone != null) {
      operands.add(zone);
    }
    return FunctionOperator.call("TIME_BUCKET", position, operands);
  }

  /** The expression that replaces the call for the existing groups. */
  SqlCall bucket() {
    return bucket;
  }

  private void find(@Nullable SqlNode condition, SqlNode time) {
    if (!(condition instanceof SqlCall call)) {
      return;
    }
    List<SqlNode> operands = call.getOperandList();
    switch (call.getKind()) {
      case AND -> operands.forEach(operand -> find(operand, time));
      case BETWEEN -> {
        if (call.getOperator() instanceof SqlBetweenOperator between
            && !between.isNegated()
            && isSame(operands.get(0), time)) {
          boolean ordered = between.flag == SqlBetweenOperator.Flag.ASYMMETRIC;
          List<SqlNode> both = operands.subList(1, 3);
          starts.add(ordered ? both.getFirst() : extreme("least", both));
          ends.add(new End(ordered ? both.getLast() : extreme("greatest", both), true));
        }
      }
      case GREATER_THAN, GREATER_THAN_OR_EQUAL, LESS_THAN, LESS_THAN_OR_EQUAL -> {
        boolean left = isSame(operands.get(0), time);
        if (left || isSame(operands.get(1), time)) {
          compared(call.getKind(), left, operands.get(left ? 1 : 0));
        }
      }
      default -> {}
    }
  }

  /** Of two names for one column, either may have more qualifiers. */
  private static boolean isSame(SqlNode value, SqlNode time) {
    if (value instanceof SqlIdentifier one && time instanceof SqlIdentifier other) {
      int parts = Math.min(one.names.size(), other.names.size());
      return one.names.reverse().subList(0, parts).equals(other.names.reverse().subList(0, parts));
    }
    return value.equalsDeep(time, Litmus.IGNORE);
  }

  /** A bound: of {@code time > bound} with the time on the left, else of {@code bound > time}. */
  private void compared(SqlKind kind, boolean left, SqlNode bound) {
    boolean above = kind == SqlKind.GREATER_THAN || kind == SqlKind.GREATER_THAN_OR_EQUAL;
    if (above == left) {
      starts.add(bound);
    } else {
      ends.add(
          new End(
              bound, kind == SqlKind.LESS_THAN_OR_EQUAL || kind == SqlKind.GREATER_THAN_OR_EQUAL));
    }
  }

  /** All buckets as a table {@code $s} with a column {@code $b}, and maybe one behind the end. */
  SqlNode series() {
    List<SqlNode> operands = new ArrayList<>();
    operands.add(starts.isEmpty() ? ofGroups("min").build() : extreme("greatest", starts));
    operands.add(
        ends.isEmpty()
            ? ofGroups("max").build()
            : extreme("least", ends.stream().map(End::time).toList()));
    operands.add(TimeBucketCalls.interval(bucket.operand(0)));
    if (zone != null) {
      operands.add(zone);
    }
    return as(
        apply(SqlStdOperatorTable.UNNEST, call("time_buckets", operands)), "$s", List.of("$b"));
  }

  /** The condition that ends the series. */
  SqlNode end() {
    SqlNode bucketStart = name("$s", "$b");
    return ends.isEmpty()
        ? atMost(bucketStart, ofGroups("max").build())
        : and(
            ends.stream()
                .map(end ->
                    end.included()
                        ? atMost(bucketStart, typed(end.time()))
                        : less(bucketStart, typed(end.time())))
                .toList());
  }

  private static SelectBuilder ofGroups(String aggregate) {
    return select(call(aggregate, name("$b"))).from(name("$filled"));
  }

  /** The least or the greatest of one or more bounds. */
  private static SqlNode extreme(String function, List<SqlNode> bounds) {
    return bounds.size() == 1
        ? typed(bounds.getFirst())
        : call(function, bounds.stream().map(BucketRange::typed).toList());
  }

  /** A bound in the type of the buckets: a date among timestamps is its midnight. */
  private static SqlNode typed(SqlNode bound) {
    return call("coalesce", ofGroups("min").where(truth(false)).build(), moment(bound));
  }

  /** A plain text is a timestamp. Any other gets the type of the buckets later. */
  private static SqlNode moment(SqlNode bound) {
    if (!(bound instanceof SqlCharStringLiteral text)
        || !MomentTexts.isPlain(text.getValueAs(String.class), SqlTypeName.TIMESTAMP)) {
      return bound;
    }
    return cast(bound, DataType.TIMESTAMP);
  }
}
