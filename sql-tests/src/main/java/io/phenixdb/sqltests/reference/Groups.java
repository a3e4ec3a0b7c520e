package io.phenixdb.sqltests.reference;

import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/** GROUP BY, with one pass over the input for each grouping set. */
record Groups(Evaluation evaluation, Aggregate aggregate) {
  /** A row with the number of its tie in the input. */
  private record Member(Row row, int tie) {}

  Rows of(Rows input) {
    List<Member> members = new ArrayList<>();
    List<List<Row>> ties = input.settled(evaluation.choices());
    for (int tie = 0; tie < ties.size(); tie++) {
      for (Row row : ties.get(tie)) {
        members.add(new Member(row, tie));
      }
    }
    List<Row> result = new ArrayList<>();
    for (ImmutableBitSet set : aggregate.getGroupSets()) {
      List<Integer> keys = set.asList();
      List<List<Member>> groups =
          set.isEmpty()
              ? List.of(members)
              : evaluation.scalars().grouped(members, each -> each.row().select(keys), types(keys));
      groups.forEach(group -> result.add(keys(set, group).plus(calls(set, group))));
    }
    return Rows.unordered(result);
  }

  private List<DataType> types(List<Integer> columns) {
    return columns.stream().map(Expressions.typesOf(aggregate.getInput())::get).toList();
  }

  private Row keys(ImmutableBitSet set, List<Member> group) {
    List<Integer> all = aggregate.getGroupSet().asList();
    if (set.isEmpty()) {
      return Row.nulls(all.size());
    }
    return evaluation
        .choices()
        .oneOf(
            group.stream()
                .map(each ->
                    Row.of(
                        all.size(), i -> set.get(all.get(i)) ? each.row().get(all.get(i)) : null))
                .toList());
  }

  private Row calls(ImmutableBitSet set, List<Member> group) {
    List<AggregateCall> calls = aggregate.getAggCallList();
    return Row.of(calls.size(), i -> call(calls.get(i), set, group));
  }

  private @Nullable Object call(AggregateCall call, ImmutableBitSet set, List<Member> group) {
    List<Integer> arguments = call.getArgList();
    AggregateFunction function =
        AggregateOperator.functionOf(call.getAggregation(), arguments.size());
    if (function == AggregateFunction.GROUPING) {
      return arguments.stream()
          .mapToLong(column -> set.get(column) ? 0 : 1)
          .reduce(0, (bits, bit) -> 2 * bits + bit);
    }
    List<Member> members =
        group.stream()
            .filter(each -> call.filterArg < 0 || each.row().isTrue(call.filterArg))
            .toList();
    List<Integer> sortKeys = call.getCollation().getKeys();
    Rows rows;
    if (!sortKeys.isEmpty()) {
      rows =
          Order.of(
                  evaluation.scalars(),
                  call.getCollation(),
                  Expressions.typesOf(aggregate.getInput()))
              .sorted(members.stream().map(Member::row).toList());
    } else if (call.isDistinct()) {
      rows = Rows.unordered(members.stream().map(Member::row).toList());
    } else {
      rows = inInputOrder(members);
    }
    List<Integer> read =
        Aggregates.isOrderedSet(function)
            ? Stream.concat(sortKeys.stream(), arguments.stream()).toList()
            : arguments;
    return new Aggregates(evaluation, types(read), TypeMapping.dataType(call.getType()))
        .of(function, rows.map(row -> row.select(read)), call.isDistinct());
  }

  private static Rows inInputOrder(List<Member> members) {
    Map<Integer, List<Row>> ties = new TreeMap<>();
    members.forEach(
        each -> ties.computeIfAbsent(each.tie(), _ -> new ArrayList<>()).add(each.row()));
    return Rows.of(List.copyOf(ties.values()));
  }
}
