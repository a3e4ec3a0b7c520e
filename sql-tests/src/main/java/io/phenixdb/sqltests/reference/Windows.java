package io.phenixdb.sqltests.reference;

import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.WindowFrame;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/** A projection with window functions. Each function sorts the input by itself. */
record Windows(Evaluation evaluation, Expressions expressions, Project project, Environment outer) {
  /**
   * An input row.
   *
   * @param tie its place in the order of the input
   * @param windows receives the results of the functions
   */
  record Member(Environment input, int tie, Map<RexOver, Row> windows) {

    /** Equal rows differ once an earlier function has given them different results. */
    Row identity() {
      return windows.values().stream().reduce(input.row(), Row::plus);
    }
  }

  Rows over(Rows input) {
    Set<RexOver> calls = new LinkedHashSet<>();
    project.getProjects().forEach(node -> collect(node, calls));
    // Any window with keys may sort the rows for the others.
    boolean keepsOrder =
        calls.stream()
            .map(RexOver::getWindow)
            .allMatch(window -> window.partitionKeys.isEmpty() && window.orderKeys.isEmpty());
    List<Member> members = new ArrayList<>();
    List<List<Row>> ties =
        keepsOrder ? input.settled(evaluation.choices()) : List.of(input.all(evaluation.choices()));
    for (int tie = 0; tie < ties.size(); tie++) {
      for (Row row : ties.get(tie)) {
        members.add(new Member(outer.at(row, project), tie, new LinkedHashMap<>()));
      }
    }
    for (RexOver call : calls) {
      List<RexNode> keys = call.getWindow().partitionKeys;
      evaluation
          .scalars()
          .grouped(
              members, each -> expressions.values(keys, each.input()), Expressions.typesOf(keys))
          .forEach(partition -> compute(call, partition));
    }
    Map<Integer, List<Row>> result = new TreeMap<>();
    for (Member each : members) {
      result
          .computeIfAbsent(each.tie(), _ -> new ArrayList<>())
          .add(expressions.values(project.getProjects(), each.input().with(each.windows())));
    }
    return Rows.of(List.copyOf(result.values()));
  }

  private static void collect(RexNode node, Set<RexOver> calls) {
    if (node instanceof RexOver call) {
      calls.add(call);
    } else if (node instanceof RexCall call) {
      call.getOperands().forEach(operand -> collect(operand, calls));
    }
  }

  private void compute(RexOver call, List<Member> partition) {
    List<RexFieldCollation> orderKeys = call.getWindow().orderKeys;
    List<RexNode> keys = orderKeys.stream().map(key -> key.left).toList();
    Order order =
        new Order(
            evaluation.scalars(),
            IntStream.range(0, keys.size()).mapToObj(i -> key(i, orderKeys.get(i))).toList());
    List<Member> sorted = new ArrayList<>();
    List<Integer> groups = new ArrayList<>();
    for (List<Member> peers :
        order.peers(partition, each -> expressions.values(keys, each.input()))) {
      groups.addAll(Collections.nCopies(peers.size(), groups.isEmpty() ? 0 : groups.getLast() + 1));
      sorted.addAll(dependsOnPositions(call) ? arranged(peers) : peers);
    }
    List<Row> arguments =
        sorted.stream().map(each -> expressions.values(call.getOperands(), each.input())).toList();
    Frames frames =
        new Frames(expressions, call, order, sorted.stream().map(Member::input).toList(), groups);
    for (int i = 0; i < sorted.size(); i++) {
      evaluation.scalars().step(sorted.size());
      sorted.get(i).windows().put(call, Row.single(value(call, frames, arguments, i)));
    }
  }

  private static Order.Key key(int position, RexFieldCollation key) {
    boolean descending = key.right.contains(SqlKind.DESCENDING);
    boolean nullsFirst =
        key.right.contains(SqlKind.NULLS_FIRST)
            || (descending && !key.right.contains(SqlKind.NULLS_LAST));
    return new Order.Key(position, Expressions.typeOf(key.left), descending, nullsFirst);
  }

  private static AggregateFunction aggregateOf(RexOver call) {
    return AggregateOperator.functionOf(call.getAggOperator(), call.getOperands().size());
  }

  private static boolean dependsOnPositions(RexOver call) {
    RexWindow window = call.getWindow();
    return switch (WindowOperator.functionOf(call)) {
      case RANK, DENSE_RANK, PERCENT_RANK, CUME_DIST -> false;
      case AGGREGATE ->
          aggregateOf(call) == AggregateFunction.ARRAY_AGG
              || aggregateOf(call) == AggregateFunction.LISTAGG
              || (Frames.unitOf(call) == WindowFrame.Unit.ROWS
                  && !(window.getLowerBound().isUnbounded()
                      && window.getUpperBound().isUnbounded()));
      default -> true;
    };
  }

  /** Peers in some order that agrees with that of the input. */
  private List<Member> arranged(List<Member> peers) {
    Map<Integer, List<Member>> ties = new TreeMap<>();
    peers.forEach(each -> ties.computeIfAbsent(each.tie(), _ -> new ArrayList<>()).add(each));
    return ties.values().stream()
        .flatMap(tie -> evaluation.choices().permutation(tie, Member::identity).stream())
        .toList();
  }

  private @Nullable Object value(RexOver call, Frames frames, List<Row> arguments, int at) {
    List<Integer> groups = frames.groups();
    int size = groups.size();
    int before = groups.indexOf(groups.get(at));
    Row own = arguments.get(at);
    return switch (WindowOperator.functionOf(call)) {
      case ROW_NUMBER -> at + 1L;
      case RANK -> before + 1L;
      case DENSE_RANK -> groups.get(at) + 1L;
      case PERCENT_RANK -> size == 1 ? 0.0 : before / (size - 1.0);
      case CUME_DIST -> (groups.lastIndexOf(groups.get(at)) + 1.0) / size;
      case NTILE -> bucket(positive(own.get(0)), at, size);
      case LAG -> shifted(call, arguments, at, -1);
      case LEAD -> shifted(call, arguments, at, 1);
      case FIRST_VALUE -> nth(call, frames.rows(at, arguments), 1L);
      case LAST_VALUE -> nth(call, frames.rows(at, arguments).reversed(), 1L);
      case NTH_VALUE -> nth(call, frames.rows(at, arguments), positive(own.get(1)));
      case AGGREGATE -> {
        List<Row> frame = frames.rows(at, arguments);
        yield new Aggregates(
                evaluation, Expressions.typesOf(call.getOperands()), Expressions.typeOf(call))
            .of(
                aggregateOf(call),
                call.isDistinct() ? Rows.unordered(frame) : Rows.ordered(frame),
                call.isDistinct());
      }
      case ANOMALY_SCORE -> throw new NotEvaluated("an anomaly score");
    };
  }

  private static @Nullable Long positive(@Nullable Object count) {
    if (count instanceof Long value && value <= 0) {
      throw new DatabaseException(SqlState.INVALID_ARGUMENT, "the argument must be positive");
    }
    return (Long) count;
  }

  /** The first buckets have one row more than the others. */
  private static @Nullable Object bucket(@Nullable Long buckets, int at, int size) {
    if (buckets == null) {
      return null;
    }
    long bucket = 0;
    for (long end = 0; end <= at; bucket++) {
      end += size / buckets + (bucket < size % buckets ? 1 : 0);
    }
    return bucket;
  }

  private @Nullable Object shifted(RexOver call, List<Row> arguments, int at, int direction) {
    Row own = arguments.get(at);
    if (!((own.width() > 1 ? own.get(1) : (Object) 1L) instanceof Long distance)) {
      return null;
    }
    if (distance == 0) {
      return result(call, own, 0);
    }
    List<Row> side =
        distance > 0 == direction > 0
            ? arguments.subList(at + 1, arguments.size())
            : arguments.subList(0, at).reversed();
    List<Row> counted = counted(call, side);
    if (Math.abs(distance) <= counted.size()) {
      return result(call, counted.get((int) Math.abs(distance) - 1), 0);
    }
    return own.width() > 2 ? result(call, own, 2) : null;
  }

  private @Nullable Object nth(RexOver call, List<Row> frame, @Nullable Long position) {
    List<Row> counted = counted(call, frame);
    return position == null || position > counted.size()
        ? null
        : result(call, counted.get((int) (position - 1)), 0);
  }

  private static List<Row> counted(RexOver call, List<Row> rows) {
    return rows.stream().filter(row -> !call.ignoreNulls() || row.get(0) != null).toList();
  }

  private @Nullable Object result(RexOver call, Row arguments, int argument) {
    DataType type = Expressions.typeOf(call.getOperands().get(argument));
    return evaluation.scalars().convert(arguments.get(argument), type, Expressions.typeOf(call));
  }
}
