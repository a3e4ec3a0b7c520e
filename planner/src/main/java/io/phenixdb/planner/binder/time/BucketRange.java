package io.phenixdb.planner.binder.time;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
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
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlUtil;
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
  private @Nullable SqlNode start;
  private @Nullable SqlNode finish;
  private boolean withFinish;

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
      start = first;
    }
    if (last != null && !SqlUtil.isNullLiteral(last, true)) {
      finish = last;
      withFinish = false;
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
        if (operands.get(0).equalsDeep(time, Litmus.IGNORE)) {
          start = operands.get(1);
          finish = operands.get(2);
          withFinish = true;
        }
      }
      case GREATER_THAN, GREATER_THAN_OR_EQUAL, LESS_THAN, LESS_THAN_OR_EQUAL -> {
        boolean left = operands.get(0).equalsDeep(time, Litmus.IGNORE);
        if (left || operands.get(1).equalsDeep(time, Litmus.IGNORE)) {
          compared(call.getKind(), left, operands.get(left ? 1 : 0));
        }
      }
      default -> {}
    }
  }

  /** A bound: of {@code time > bound} with the time on the left, else of {@code bound > time}. */
  private void compared(SqlKind kind, boolean left, SqlNode bound) {
    boolean above = kind == SqlKind.GREATER_THAN || kind == SqlKind.GREATER_THAN_OR_EQUAL;
    if (above == left) {
      start = bound;
    } else {
      finish = bound;
      withFinish = kind == SqlKind.LESS_THAN_OR_EQUAL || kind == SqlKind.GREATER_THAN_OR_EQUAL;
    }
  }

  /** All buckets as a table {@code $s} with a column {@code $b}, and maybe one behind the end. */
  SqlNode series() {
    List<SqlNode> operands = new ArrayList<>();
    operands.add(bound(start, "min"));
    operands.add(bound(finish, "max"));
    operands.add(TimeBucketCalls.interval(bucket.operand(0)));
    if (zone != null) {
      operands.add(zone);
    }
    return as(
        apply(SqlStdOperatorTable.UNNEST, call("time_buckets", operands)), "$s", List.of("$b"));
  }

  /** The condition that ends the series. */
  SqlNode end() {
    SqlNode last = bound(finish, "max");
    return finish == null || withFinish
        ? atMost(name("$s", "$b"), last)
        : less(name("$s", "$b"), last);
  }

  /**
   * A bound in the type of the buckets: a date among timestamps is its midnight.
   *
   * @param extreme finds the bound among the groups if none is given
   */
  private static SqlNode bound(@Nullable SqlNode given, String extreme) {
    SqlNode ofGroups = call(extreme, name("$b"));
    if (given == null) {
      return select(ofGroups).from(name("$filled")).build();
    }
    SqlNode typedNull = select(ofGroups).from(name("$filled")).where(truth(false)).build();
    return call("coalesce", typedNull, moment(given));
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
