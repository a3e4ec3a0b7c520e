package io.phenixdb.planner.optimizer.adapter.jdbc;

import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.optimizer.fact.LimitPushdown;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.security.policy.SecuredScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelFieldCollation.NullDirection;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Replaces each largest subtree that one foreign server can compute by a query to that server.
 *
 * <pre>
 * Aggregate(COUNT(*))
 *   Filter(a &gt; 1)          =&gt;   Foreign(SELECT COUNT(*) FROM t WHERE a &gt; 1)
 *     Scan(t)
 *
 * Filter(a &gt; 1 AND f(b))   =&gt;   Filter(f(b))
 *   Scan(t)                       Foreign(SELECT a, b FROM t WHERE a &gt; 1)
 * </pre>
 *
 * <p>Row types stay as they are. A column that nothing above reads is not fetched, and is NULL.
 * Confined to one query.
 */
public final class Pushdown {
  private final PlanLowering lowering;
  private final List<Expression> parameters = new ArrayList<>();
  private final RemoteSelects selects;

  /** Whether the subtree that is being rewritten is below a security barrier. */
  private boolean confidential;

  /** A pushdown that gives expressions the meaning that they have when they are lowered. */
  public Pushdown(PlanLowering lowering) {
    this.lowering = lowering;
    this.selects = new RemoteSelects(lowering, parameters);
  }

  /** The plan without scans of foreign tables. */
  public RelNode apply(RelNode plan) {
    return readsForeignTable(plan) ? rewrite(plan, ImmutableBitSet.range(width(plan))) : plan;
  }

  private static boolean readsForeignTable(RelNode rel) {
    return rel instanceof TableScan scan
        ? scan.getTable().unwrap(ForeignRelation.class) != null
        : rel.getInputs().stream().anyMatch(Pushdown::readsForeignTable);
  }

  private RelNode rewrite(RelNode rel, ImmutableBitSet needed) {
    CancelPoint.check();
    if (selects.of(rel) instanceof RemoteSelect select && select.returns(needed)) {
      return remote(select, rel, needed, RemoteSql.Ordering.NONE);
    }
    RelNode partly =
        switch (rel) {
          case Filter _, SecuredScan _ -> filter(rel, needed);
          case Sort sort -> sort(sort, needed);
          case OptimizerBarrier barrier -> hidden(() -> inputs(barrier, needed));
          default -> null;
        };
    return partly != null ? partly : inputs(rel, needed);
  }

  private RelNode remote(
      RemoteSelect select, RelNode local, ImmutableBitSet needed, RemoteSql.Ordering ordering) {
    return new RemoteSql(select, parameters).replace(local, needed, ordering, confidential);
  }

  private RelNode hidden(Supplier<RelNode> rewriting) {
    boolean outer = confidential;
    confidential = true;
    RelNode result = rewriting.get();
    confidential = outer;
    return result;
  }

  /** A condition of which a part stays here. That of a policy stays below all other conditions. */
  private @Nullable RelNode filter(RelNode rel, ImmutableBitSet needed) {
    RemoteSelects.Split split = selects.split(rel);
    if (split == null) {
      return null;
    }
    RexNode rest = RexUtil.composeConjunction(rel.getCluster().getRexBuilder(), split.rest());
    ImmutableBitSet read = needed.union(RelOptUtil.InputFinder.bits(rest));
    if (!split.select().returns(read)) {
      return null;
    }
    Supplier<RelNode> rows = () -> remote(split.select(), rel, read, RemoteSql.Ordering.NONE);
    return rel instanceof Filter filter
        ? filter.copy(filter.getTraitSet(), rows.get(), rest)
        : OptimizerBarrier.security(LogicalFilter.create(hidden(rows), rest));
  }

  /**
   * The source sorts, and sends the rows up to the end of the limit. The offset is skipped here.
   */
  private @Nullable RelNode sort(Sort sort, ImmutableBitSet needed) {
    RelNode input = sort.getInput();
    RemoteSelect select = selects.of(input);
    RemoteSql.Ordering ordering =
        select == null || !select.computes() ? null : ordering(sort, select);
    RelNode sorted = ordering == null ? null : sorted(input, needed, ordering);
    if (sorted == null || (sort.offset == null && (sort.fetch == null || isCount(sort.fetch)))) {
      return sorted;
    }
    return LogicalSort.create(sorted, RelCollations.EMPTY, sort.offset, sort.fetch);
  }

  private static boolean isCount(RexNode limit) {
    return limit instanceof RexLiteral literal
        && !literal.isNull()
        && RexLiteral.longValue(literal) >= 0;
  }

  private @Nullable RelNode sorted(
      RelNode rel, ImmutableBitSet needed, RemoteSql.Ordering ordering) {
    if (selects.of(rel) instanceof RemoteSelect select && select.returns(needed)) {
      return remote(select, rel, needed, ordering);
    }
    return rel instanceof Project project
            && LimitPushdown.passes(project)
            && sorted(project.getInput(), read(project, needed), ordering) instanceof RelNode input
        ? Plans.replaced(project, List.of(input))
        : null;
  }

  private RemoteSql.@Nullable Ordering ordering(Sort sort, RemoteSelect select) {
    Capabilities source = select.capabilities();
    List<RemoteSql.Key> keys = new ArrayList<>();
    for (RelFieldCollation field : sort.getCollation().getFieldCollations()) {
      if (!(select.columns().get(field.getFieldIndex()) instanceof Term term)
          || !term.comparable()
          || term.role() == Term.Role.VALUE
          || !source.sortsWhole(term)
          || !(source.order(term.type()) instanceof String form)) {
        return null;
      }
      boolean descending = field.getDirection().isDescending();
      keys.add(
          new RemoteSql.Key(
              Template.call(select.builder(), form, term.sql()),
              descending,
              field.nullDirection == NullDirection.UNSPECIFIED
                  ? descending
                  : field.nullDirection == NullDirection.FIRST,
              sort.getRowType().getFieldList().get(field.getFieldIndex()).getType().isNullable()));
    }
    List<Expression> limits = new ArrayList<>();
    for (RexNode count :
        sort.fetch == null
            ? List.<RexNode>of()
            : Stream.of(sort.fetch, sort.offset).filter(Objects::nonNull).toList()) {
      Expression value = RexUtil.containsCorrelation(count) ? null : lowering.expression(count);
      if (value == null
          || !Casts.isInteger(value.type())
          || !Immutability.isSteadyInStatement(value)) {
        return null;
      }
      limits.add(value);
    }
    return new RemoteSql.Ordering(keys, limits);
  }

  /** Rewrites the inputs of an operator that stays here. */
  private RelNode inputs(RelNode rel, ImmutableBitSet needed) {
    ImmutableBitSet read = read(rel, needed);
    List<RelNode> inputs = new ArrayList<>();
    int first = 0;
    for (RelNode input : rel.getInputs()) {
      ImmutableBitSet own =
          read.intersect(ImmutableBitSet.range(first, first + width(input))).shift(-first);
      inputs.add(readsForeignTable(input) ? rewrite(input, own) : input);
      first += width(input);
    }
    return Plans.replaced(rel, inputs);
  }

  /** The columns that an operator reads, counted through all of its inputs. */
  private static ImmutableBitSet read(RelNode rel, ImmutableBitSet needed) {
    return switch (rel) {
      case Project project ->
          RelOptUtil.InputFinder.bits(
              IntStream.range(0, width(project))
                  .filter(
                      i -> needed.get(i) || !(project.getProjects().get(i) instanceof RexInputRef))
                  .mapToObj(project.getProjects()::get)
                  .toList(),
              null);
      case Filter filter -> needed.union(RelOptUtil.InputFinder.bits(filter.getCondition()));
      case LogicalJoin join -> needed.union(RelOptUtil.InputFinder.bits(join.getCondition()));
      case Aggregate aggregate -> ImmutableBitSet.of(RelOptUtil.getAllFields(aggregate));
      case Sort sort -> needed.union(ImmutableBitSet.of(sort.getCollation().getKeys()));
      case OptimizerBarrier _ -> needed;
      default -> needed.union(visibleColumns(rel));
    };
  }

  /** The row id is left out, because only a table with a key has one. */
  private static ImmutableBitSet visibleColumns(RelNode rel) {
    List<String> names =
        rel.getInputs().stream()
            .flatMap(input -> input.getRowType().getFieldNames().stream())
            .toList();
    return ImmutableBitSet.of(
        IntStream.range(0, names.size())
            .filter(i -> !names.get(i).startsWith(HiddenColumns.ROW_ID))
            .toArray());
  }

  private static int width(RelNode rel) {
    return rel.getRowType().getFieldCount();
  }
}
