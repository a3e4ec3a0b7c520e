package io.phenixdb.planner.optimizer.rule;

import com.google.common.collect.ImmutableList;
import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.OperatorFacts;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import io.phenixdb.planner.plan.physical.WindowFunction;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexWindowBounds;
import org.apache.calcite.rex.RexWindowExclusion;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Moves the order of a sorted subquery into the operator that depends on it, where subqueries that
 * become joins would lose it on the way.
 *
 * <pre>
 * Aggregate(ARRAY_AGG(a))            Aggregate(ARRAY_AGG(a ORDER BY b))
 *   Project(a)                 =&gt;      Project(a, b)
 *     Sort(b)                            Filter(k = $0.k)
 *       Filter(k = $0.k)
 * </pre>
 *
 * <p>A limit, a numbering window and the query's result get the order likewise. Where this is not
 * possible, {@link Decorrelation} keeps the lateral join. Stateless.
 */
final class ExplicitOrders {
  /** Window functions that ignore their frame, so that an ORDER BY changes nothing else. */
  private static final Set<WindowFunction> FRAMELESS =
      Set.of(
          WindowFunction.ROW_NUMBER, WindowFunction.NTILE, WindowFunction.LAG, WindowFunction.LEAD);

  /** The rows of an operator in any order, with sort keys that it lacks behind its columns. */
  private record Keyed(RelNode rows, RelCollation order) {
    /** The rows in their order, with the columns of the operator. */
    RelNode sortedAs(RelNode original, @Nullable RexNode offset, @Nullable RexNode fetch) {
      return Plans.leadingColumns(LogicalSort.create(rows, order, offset, fetch), original);
    }
  }

  private ExplicitOrders() {}

  /** The plan and the plans of its subqueries with explicit orders. */
  static RelNode of(RelNode plan) {
    return inOrder(
        new NestedQueries(
                query -> Rewrites.bottomUp(query, rel -> consumer(VolatileOrders.of(rel))))
            .rewritten(plan));
  }

  /** A plan that ends with a sort, if its joins would lose its order; else the plan itself. */
  static RelNode inOrder(RelNode plan) {
    RelNode rel = withPositions(plan);
    return RowOrder.isSorted(rel) && isAtRisk(rel) && keyed(rel) instanceof Keyed result
        ? result.sortedAs(rel, null, null)
        : rel;
  }

  /**
   * The rows of VALUES and of a function have an order too, which a sort by their positions keeps.
   */
  private static RelNode withPositions(RelNode rel) {
    return joinsAboveSort(rel) && !Dependence.isVolatile(rel) ? Positions.sorted(rel) : rel;
  }

  private static RelNode consumer(RelNode given) {
    RelNode rel =
        RowOrder.useBy(given) == RowOrder.Use.CONSUMED
                && withPositions(given.getInput(0)) instanceof RelNode rows
                && !rows.equals(given.getInput(0))
            ? Plans.withInput(given, 0, rows)
            : given;
    if (!RowOrder.consumesSort(rel)
        || !isAtRisk(rel)
        || !(keyed(rel.getInput(0)) instanceof Keyed input)) {
      return rel;
    }
    return switch (rel) {
      case Sort limit -> input.sortedAs(limit, limit.offset, limit.fetch);
      case Aggregate aggregate ->
          aggregate.copy(
              aggregate.getTraitSet(),
              input.rows(),
              aggregate.getGroupSet(),
              aggregate.getGroupSets(),
              aggregate.getAggCallList().stream()
                  .map(call ->
                      RowOrder.isConsumedBy(call) ? call.withCollation(input.order()) : call)
                  .toList());
      case Project project when hasFramelessConsumers(project) ->
          projected(project, ordering(input).apply(project.getProjects()), input)
              .sortedAs(project, null, null);
      case Project project when joinsAboveSort(project.getInput()) ->
          Plans.leadingColumns(overSorted(project, input).rows(), project);
      default -> rel;
    };
  }

  /** Volatile calls must see the rows in order, so {@link VolatileOrders} sorts below them. */
  private static boolean isAtRisk(RelNode rel) {
    return (Dependence.readsOuterRow(rel) || joinsAboveSort(rel)) && !Dependence.isVolatile(rel);
  }

  private static boolean joinsAboveSort(RelNode rel) {
    return (RowOrder.isKeptBy(rel) || RowOrder.consumesSort(rel))
        && (NestedQueries.areAt(rel) || joinsAboveSort(rel.getInput(0)));
  }

  /** Null if the keys cannot be passed up to the operator. */
  private static @Nullable Keyed keyed(RelNode rel) {
    if (rel instanceof Sort sort && !RowOrder.isKeptBy(sort)) {
      return new Keyed(
          sort.fetch == null && sort.offset == null ? sort.getInput() : sort, sort.getCollation());
    }
    if (!(keyed(rel.getInput(0)) instanceof Keyed input)) {
      return null;
    }
    return switch (rel) {
      case Sort limit ->
          new Keyed(
              LogicalSort.create(input.rows(), input.order(), limit.offset, limit.fetch),
              input.order());
      case Project project when RowOrder.useBy(project) == RowOrder.Use.CONSUMED ->
          overSorted(project, input);
      case Project project -> projected(project, project.getProjects(), input);
      case Correlate join -> joined(join, input);
      default -> new Keyed(rel.copy(rel.getTraitSet(), List.of(input.rows())), input.order());
    };
  }

  /** Windows that take their order from the input, with the sort right below them. */
  private static Keyed overSorted(Project windows, Keyed input) {
    RelNode sorted = LogicalSort.create(input.rows(), input.order(), null, null);
    return projected(windows, windows.getProjects(), new Keyed(sorted, input.order()));
  }

  private static Keyed projected(Project project, List<RexNode> values, Keyed input) {
    return withKeys(input, values, project.getVariablesSet());
  }

  /**
   * Null if the keys cannot keep the partners of each left row together, or if those have an order
   * of their own.
   */
  private static @Nullable Keyed joined(Correlate join, Keyed left) {
    if (!OperatorFacts.of(join.getRight()).hasAtMostOneRow()
        && (!OperatorFacts.of(left.rows()).isUnique(left.order().getKeys())
            || RowOrder.isSorted(Positions.sorted(join.getRight())))) {
      return null;
    }
    RelNode rows = join.copy(join.getTraitSet(), List.of(left.rows(), join.getRight()));
    List<RexNode> columns = Plans.columns(rows);
    columns
        .subList(
            join.getLeft().getRowType().getFieldCount(), left.rows().getRowType().getFieldCount())
        .clear();
    return withKeys(new Keyed(rows, left.order()), columns, Set.of());
  }

  private static Keyed withKeys(Keyed input, List<RexNode> values, Set<CorrelationId> variables) {
    List<RexNode> columns = new ArrayList<>(values);
    List<RelFieldCollation> order = new ArrayList<>();
    for (RelFieldCollation key : input.order().getFieldCollations()) {
      RexNode column = RexInputRef.of(key.getFieldIndex(), input.rows().getRowType());
      if (!columns.contains(column)) {
        columns.add(column);
      }
      order.add(key.withFieldIndex(columns.indexOf(column)));
    }
    return new Keyed(
        LogicalProject.create(input.rows(), List.of(), columns, (List<String>) null, variables),
        RelCollations.of(order));
  }

  private static boolean hasFramelessConsumers(Project project) {
    return Rewrites.windows(project.getProjects()).stream()
        .filter(RowOrder::isConsumedBy)
        .allMatch(over -> FRAMELESS.contains(WindowOperator.functionOf(over)));
  }

  /** Gives an ORDER BY to the windows that take their order from the input. */
  private static RexShuttle ordering(Keyed input) {
    RexBuilder builder = input.rows().getCluster().getRexBuilder();
    ImmutableList<RexFieldCollation> keys =
        input.order().getFieldCollations().stream()
            .map(key -> inWindow(key, input.rows()))
            .collect(ImmutableList.toImmutableList());
    return new RexShuttle() {
      @Override
      public RexNode visitOver(RexOver over) {
        return RowOrder.isConsumedBy(over)
            ? builder.makeOver(
                over.getType(),
                over.getAggOperator(),
                over.getOperands(),
                over.getWindow().partitionKeys,
                keys,
                RexWindowBounds.UNBOUNDED_PRECEDING,
                RexWindowBounds.CURRENT_ROW,
                RexWindowExclusion.EXCLUDE_NO_OTHER,
                false,
                true,
                false,
                false,
                over.ignoreNulls())
            : over;
      }
    };
  }

  private static RexFieldCollation inWindow(RelFieldCollation key, RelNode rows) {
    Set<SqlKind> flags =
        switch (key.nullDirection) {
          case FIRST -> EnumSet.of(SqlKind.NULLS_FIRST);
          case LAST -> EnumSet.of(SqlKind.NULLS_LAST);
          case UNSPECIFIED -> EnumSet.noneOf(SqlKind.class);
        };
    if (key.direction.isDescending()) {
      flags.add(SqlKind.DESCENDING);
    }
    return new RexFieldCollation(RexInputRef.of(key.getFieldIndex(), rows.getRowType()), flags);
  }
}
