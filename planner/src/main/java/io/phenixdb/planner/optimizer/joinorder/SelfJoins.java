package io.phenixdb.planner.optimizer.joinorder;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import io.phenixdb.planner.optimizer.fact.OperatorFacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads a row once where inner joins find it again by a unique key. Views cause such joins, and so
 * do graphs whose edges are foreign keys in their vertex tables.
 *
 * <pre>
 * Join(a.id = b.id)              Project(a.x, b.y)
 *   Filter(p) t AS a      =&gt;       Filter(p AND q) t
 *   Filter(q) t AS b
 * </pre>
 */
public final class SelfJoins {
  private final RexBuilder builder;

  /** Null for an input that has been merged into another. */
  private final List<@Nullable RelNode> inputs;

  /** The input and the column behind each field of the group. */
  private final List<Place> places = new ArrayList<>();

  private final List<RexNode> conjuncts;

  private record Place(int input, int column) {}

  private SelfJoins(JoinGraphReader group, RexBuilder builder) {
    this.builder = builder;
    this.inputs = new ArrayList<>(group.inputs());
    this.conjuncts = new ArrayList<>(group.conjuncts());
    for (int input = 0; input < group.inputs().size(); input++) {
      for (int i = 0; i < group.inputs().get(input).getRowType().getFieldCount(); i++) {
        places.add(new Place(input, i));
      }
    }
  }

  /** The plan without such joins. */
  public static RelNode removed(RelNode plan) {
    return readsATableTwice(plan, new HashSet<>()) ? fromTop(plan, false) : plan;
  }

  private static boolean readsATableTwice(RelNode rel, Set<List<String>> seen) {
    return (rel instanceof TableScan scan && !seen.add(scan.getTable().getQualifiedName()))
        || rel.getInputs().stream().anyMatch(input -> readsATableTwice(input, seen));
  }

  /** A group of joins is read once, at its top. */
  private static RelNode fromTop(RelNode given, boolean inGroup) {
    boolean joins = JoinGraphReader.isInner(given);
    RelNode rel = joins && !inGroup ? merged(given) : given;
    boolean below = joins || (inGroup && rel instanceof Project project && project.isMapping());
    List<RelNode> inputs = rel.getInputs().stream().map(input -> fromTop(input, below)).toList();
    return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
  }

  private static RelNode merged(RelNode group) {
    JoinGraphReader reader = new JoinGraphReader();
    List<Integer> fields = reader.read(group);
    SelfJoins joins = new SelfJoins(reader, group.getCluster().getRexBuilder());
    boolean changed = false;
    while (joins.mergeAny()) {
      changed = true;
    }
    return changed ? joins.built(fields, group) : group;
  }

  private boolean mergeAny() {
    for (RexNode conjunct : conjuncts) {
      List<Place> sides = equated(conjunct);
      if (!sides.isEmpty() && merge(sides.getFirst().input(), sides.getLast().input())) {
        return true;
      }
    }
    return false;
  }

  /** The sides of an equality of the same table column in two inputs, in their order; else none. */
  private List<Place> equated(RexNode conjunct) {
    if (!(conjunct instanceof RexCall equality
        && equality.isA(SqlKind.EQUALS)
        && equality.getOperands().getFirst() instanceof RexInputRef left
        && equality.getOperands().getLast() instanceof RexInputRef right)) {
      return List.of();
    }
    Place one = places.get(left.getIndex());
    Place other = places.get(right.getIndex());
    if (one.input() == other.input()
        || !(path(one.input()) instanceof AccessPath first)
        || !(path(other.input()) instanceof AccessPath second)
        || first.table().id() != second.table().id()
        || !first.tiers().equals(second.tiers())
        || !first.columns().get(one.column()).equals(second.columns().get(other.column()))) {
      return List.of();
    }
    return one.input() < other.input() ? List.of(one, other) : List.of(other, one);
  }

  /**
   * Null also for a scan of row ids: a statement that writes may get newer versions of its rows.
   */
  private @Nullable AccessPath path(int input) {
    return AccessPath.of(requireNonNull(inputs.get(input))) instanceof AccessPath path
            && path.columns().stream().allMatch(column -> column >= 0)
            && path.conjuncts().stream().allMatch(RexUtil::isDeterministic)
        ? path
        : null;
  }

  /** Merges an input into an earlier one, if their equalities cover a unique key. */
  private boolean merge(int kept, int dropped) {
    List<RexNode> equalities =
        conjuncts.stream()
            .filter(each ->
                equated(each).stream().map(Place::input).toList().equals(List.of(kept, dropped)))
            .toList();
    List<Integer> key = equalities.stream().map(each -> equated(each).getFirst().column()).toList();
    RelNode rows = requireNonNull(inputs.get(kept));
    AccessPath both = requireNonNull(path(kept));
    // The key must be unique in the whole table, not only among the rows of one filter.
    RelNode table = new SegmentScan(rows.getCluster(), both.without(both.conjuncts(), builder));
    if (!OperatorFacts.of(table).isUnique(key)) {
      return false;
    }
    AccessPath other = requireNonNull(path(dropped));
    List<RexNode> conditions = new ArrayList<>(both.conjuncts());
    conditions.addAll(other.conjuncts());
    for (int column : key) {
      RexNode value = both.onFields(RexInputRef.of(column, rows.getRowType()));
      if (value.getType().isNullable()) {
        conditions.add(builder.makeCall(SqlStdOperatorTable.IS_NOT_NULL, value));
      }
    }
    List<Integer> columns =
        Stream.concat(both.columns().stream(), other.columns().stream()).distinct().toList();
    conjuncts.removeAll(equalities);
    places.replaceAll(place ->
        place.input() == kept || place.input() == dropped
            ? new Place(
                kept,
                columns.indexOf(
                    (place.input() == kept ? both : other).columns().get(place.column())))
            : place);
    RexNode filter = RexUtil.composeConjunction(builder, conditions, true);
    inputs.set(
        kept,
        new SegmentScan(
            rows.getCluster(),
            new AccessPath(both.optTable(), both.table(), columns, filter, both.tiers())));
    inputs.set(dropped, null);
    return true;
  }

  /** The remaining inputs, joined in their order. */
  private RelNode built(List<Integer> fields, RelNode group) {
    List<RelNode> remaining = new ArrayList<>();
    int[] offsets = new int[inputs.size()];
    int width = 0;
    for (int i = 0; i < inputs.size(); i++) {
      if (inputs.get(i) instanceof RelNode input) {
        remaining.add(input);
        offsets[i] = width;
        width += input.getRowType().getFieldCount();
      }
    }
    IntUnaryOperator moved =
        field -> offsets[places.get(field).input()] + places.get(field).column();
    InputFilters filters = new InputFilters(remaining);
    var unused = filters.takeFrom(Rewrites.moved(moved).apply(conjuncts));
    List<Integer> wanted = fields.stream().map(moved::applyAsInt).toList();
    JoinGraph graph = new JoinGraph(filters.inputs(), filters.others());
    JoinCost cost = new JoinCost(graph);
    JoinTree order = cost.input(0);
    for (int input = 1; input < graph.size(); input++) {
      order =
          new JoinTree.Pair(
              order, cost.input(input), ImmutableBitSet.range(input + 1).toBitSet(), 0, 0);
    }
    RelNode joins =
        JoinReordering.projected(
            new JoinTreeBuilder(graph, wanted).build(order), wanted, group.getRowType());
    // Without a join, conditions that read no column have no other place.
    return graph.size() == 1 ? Plans.filter(joins, filters.others()) : joins;
  }
}
