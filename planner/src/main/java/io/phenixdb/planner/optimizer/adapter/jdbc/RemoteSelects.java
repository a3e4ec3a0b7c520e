package io.phenixdb.planner.optimizer.adapter.jdbc;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.security.policy.SecuredScan;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/** Finds the SELECT block that computes all rows of a subtree. Confined to one query. */
final class RemoteSelects {
  private final PlanLowering lowering;
  private final List<Expression> parameters;
  private final IdentityHashMap<RelNode, Optional<RemoteSelect>> known = new IdentityHashMap<>();

  /**
   * A block with the conjuncts that its source tests.
   *
   * @param rest the conjuncts that are left to a local filter
   */
  record Split(RemoteSelect select, List<RexNode> rest) {}

  RemoteSelects(PlanLowering lowering, List<Expression> parameters) {
    this.lowering = lowering;
    this.parameters = parameters;
  }

  /** The block of a subtree; null if any of its rows need local work. */
  @Nullable RemoteSelect of(RelNode rel) {
    Optional<RemoteSelect> found = known.get(rel);
    if (found == null) {
      found = Optional.ofNullable(find(rel));
      known.put(rel, found);
    }
    return found.orElse(null);
  }

  private @Nullable RemoteSelect find(RelNode rel) {
    return switch (rel) {
      case SecuredScan _, Filter _ ->
          split(rel) instanceof Split split && split.rest().isEmpty() ? split.select() : null;
      case TableScan scan -> table(scan);
      case Project project when !project.containsOver() ->
          of(project.getInput()) instanceof RemoteSelect input ? project(input, project) : null;
      case Aggregate aggregate ->
          of(aggregate.getInput()) instanceof RemoteSelect input
              ? new RemoteAggregates(input).with(aggregate)
              : null;
      case LogicalJoin join -> join(join);
      default -> null;
    };
  }

  private static @Nullable RemoteSelect table(TableScan scan) {
    return scan.getTable().unwrap(ForeignRelation.class) instanceof ForeignRelation relation
        ? RemoteSelect.of(scan, relation)
        : null;
  }

  /**
   * Divides the condition of a filter or of a row security policy; null if its input has no block.
   */
  @Nullable Split split(RelNode rel) {
    return switch (rel) {
      case Filter filter when of(filter.getInput()) instanceof RemoteSelect input ->
          split(input, filter.getCondition());
      case SecuredScan scan when table(scan) instanceof RemoteSelect input ->
          split(input.asSecured(), scan.condition());
      default -> null;
    };
  }

  private Split split(RemoteSelect input, RexNode condition) {
    List<RexNode> pushed = new ArrayList<>();
    List<RexNode> rest = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      if (input.isOpen() && condition(input, conjunct) instanceof RexNode remote) {
        pushed.add(remote);
      } else {
        rest.add(conjunct);
      }
    }
    return new Split(input.filtered(pushed), rest);
  }

  private @Nullable RexNode condition(RemoteSelect input, RexNode local) {
    return isSelfContained(local)
        ? new TermTranslator(input, parameters).condition(lowering.expression(local))
        : null;
  }

  private static boolean isSelfContained(RexNode local) {
    return RexUtil.SubQueryFinder.find(local) == null && !RexUtil.containsCorrelation(local);
  }

  private RemoteSelect project(RemoteSelect input, Project project) {
    List<@Nullable Term> columns = new ArrayList<>();
    for (RexNode expression : project.getProjects()) {
      if (expression instanceof RexInputRef reference) {
        columns.add(input.columns().get(reference.getIndex()));
      } else {
        Term term =
            isSelfContained(expression)
                ? new TermTranslator(input, parameters).value(lowering.expression(expression))
                : null;
        DataType type = TypeMapping.dataType(expression.getType());
        columns.add(
            term == null
                ? null
                : new Term(
                    term.sql(), term.role(), type, term.column(), term.comparable(), term.title()));
      }
    }
    return input.withColumns(columns);
  }

  /** A join without an equality stays here: its result may be far larger than its inputs. */
  private @Nullable RemoteSelect join(Join join) {
    if (!(of(join.getLeft()) instanceof RemoteSelect left)
        || !(of(join.getRight()) instanceof RemoteSelect right)
        || join.analyzeCondition().leftKeys.isEmpty()) {
      return null;
    }
    JoinRelType type = join.getJoinType();
    if (type == JoinRelType.LEFT || (type == JoinRelType.INNER && right.relations().size() == 1)) {
      return left.joined(
          right, type == JoinRelType.LEFT, both -> condition(both, join.getCondition()));
    } else if (type != JoinRelType.INNER && type != JoinRelType.RIGHT) {
      return null;
    }
    int width = right.columns().size();
    RemoteSelect turned =
        right.joined(
            left,
            type == JoinRelType.RIGHT,
            both -> condition(rotated(both, width), join.getCondition()));
    return turned == null ? null : rotated(turned, width);
  }

  /** The block with its first columns moved to the end. */
  private static RemoteSelect rotated(RemoteSelect select, int count) {
    List<@Nullable Term> columns = new ArrayList<>(select.columns());
    Collections.rotate(columns, -count);
    return select.withColumns(columns);
  }
}
