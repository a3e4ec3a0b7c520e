package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.plan.physical.WindowFunction;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;

/**
 * Ranks only the first rows if the query needs no others, so that an index search can find them.
 *
 * <pre>
 * Sort(place or e, fetch k)                   Sort(place or e, fetch k)
 *   Project(RANK() OVER (ORDER BY e))    =&gt;     Project(RANK() OVER (ORDER BY e))
 *     X                                           Sort(e, fetch k)
 *                                                   Project(..., e)
 *                                                     X
 * </pre>
 *
 * <p>The place of a row depends on those before it alone. The order of the sort and that of the
 * windows may continue each other, and the inner sort takes the longer one and includes the offset.
 * It does not fire for other window functions or partitions, or where {@code e} is not computed, as
 * distances and scores are.
 */
final class FirstPlacesRule extends RelOptRule {
  private static final Set<WindowFunction> PLACES =
      Set.of(WindowFunction.ROW_NUMBER, WindowFunction.RANK, WindowFunction.DENSE_RANK);

  /** More rows than any table has, and less than half of the largest count. */
  private static final BigDecimal ALL_ROWS = BigDecimal.TWO.pow(61);

  FirstPlacesRule() {
    super(operand(Sort.class, operand(Project.class, any())), "FirstPlacesRule");
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Sort sort = call.rel(0);
    Project project = call.rel(1);
    List<RexOver> windows = Rewrites.windows(project.getProjects());
    if (sort.fetch == null
        || windows.isEmpty()
        || !windows.stream().allMatch(FirstPlacesRule::givesPlaces)) {
      return;
    }
    List<List<Key>> orders =
        new ArrayList<>(windows.stream().map(FirstPlacesRule::keysOf).toList());
    orders.add(keysOf(sort, project));
    List<Key> longest = Collections.max(orders, Comparator.comparingInt(List::size));
    if (longest.getFirst().value() instanceof RexCall
        && longest.stream().allMatch(Key::isOfOneRow)
        && orders.stream().allMatch(order -> order.equals(longest.subList(0, order.size())))) {
      call.transformTo(sort.copy(sort.getTraitSet(), List.of(ofFirst(project, longest, sort))));
    }
  }

  private record Key(
      RexNode value, RelFieldCollation.Direction direction, RelFieldCollation.NullDirection nulls) {
    boolean isOfOneRow() {
      return RexUtil.isDeterministic(value) && !RexOver.containsOver(value);
    }
  }

  private static boolean givesPlaces(RexOver window) {
    return PLACES.contains(WindowOperator.functionOf(window))
        && window.getWindow().partitionKeys.isEmpty()
        && !window.getWindow().orderKeys.isEmpty();
  }

  private static List<Key> keysOf(RexOver window) {
    return window.getWindow().orderKeys.stream()
        .map(key -> new Key(key.left, key.getDirection(), key.getNullDirection()))
        .toList();
  }

  /** The keys of a sort, where an ascending place stands for the order of its window. */
  private static List<Key> keysOf(Sort sort, Project project) {
    Set<Key> keys = new LinkedHashSet<>();
    for (RelFieldCollation key : sort.getCollation().getFieldCollations()) {
      RexNode value = project.getProjects().get(key.getFieldIndex());
      if (value instanceof RexOver place && !key.getDirection().isDescending()) {
        keys.addAll(keysOf(place));
      } else {
        keys.add(new Key(value, key.getDirection(), key.nullDirection));
      }
    }
    return List.copyOf(keys);
  }

  private static RelNode ofFirst(Project project, List<Key> order, Sort sort) {
    RelNode input = project.getInput();
    List<RexNode> columns = new ArrayList<>(Plans.columns(input));
    List<RelFieldCollation> keys = new ArrayList<>();
    for (Key key : order) {
      if (!columns.contains(key.value())) {
        columns.add(key.value());
      }
      keys.add(new RelFieldCollation(columns.indexOf(key.value()), key.direction(), key.nulls()));
    }
    RelNode first =
        LogicalSort.create(
            Plans.project(input, columns, null), RelCollations.of(keys), null, lastPlace(sort));
    RexShuttle computed =
        Rewrites.calls(call ->
            columns.contains(call) ? new RexInputRef(columns.indexOf(call), call.getType()) : null);
    return project.copy(
        project.getTraitSet(), first, computed.apply(project.getProjects()), project.getRowType());
  }

  /** The limit of a sort plus its offset. Either may be NULL, and the sum does not overflow. */
  private static RexNode lastPlace(Sort sort) {
    RexBuilder builder = sort.getCluster().getRexBuilder();
    RexNode fetch = Objects.requireNonNull(sort.fetch);
    if (sort.offset == null) {
      return fetch;
    } else if (fetch instanceof RexLiteral rows && sort.offset instanceof RexLiteral skipped) {
      return builder.makeBigintLiteral(
          rows.getValueAs(BigDecimal.class)
              .add(skipped.getValueAs(BigDecimal.class))
              .min(ALL_ROWS));
    }
    RexNode all = builder.makeBigintLiteral(ALL_ROWS);
    RexNode skipped =
        call(
            builder,
            ValueFunction.GREATEST,
            sort.offset,
            builder.makeBigintLiteral(BigDecimal.ZERO));
    return call(
        builder,
        ArithmeticOperator.ADD,
        call(builder, ValueFunction.LEAST, fetch, all),
        call(builder, ValueFunction.LEAST, skipped, all));
  }

  private static RexNode call(
      RexBuilder builder, ScalarFunction function, RexNode count, RexNode bigint) {
    RelDataType type = bigint.getType();
    return builder.makeCall(
        type,
        new BuiltinOperator(function, type),
        List.of(builder.ensureType(type, count, true), bigint));
  }
}
