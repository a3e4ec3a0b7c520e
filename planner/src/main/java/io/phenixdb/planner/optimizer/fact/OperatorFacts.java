package io.phenixdb.planner.optimizer.fact;

import com.google.common.collect.Sets;
import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.table.Scans;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RowFacts;
import io.phenixdb.planner.plan.verification.Representation;
import io.phenixdb.planner.plan.verification.Verification;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Derives the order and the unique keys of an operator's rows. Calcite's rules get their unique
 * keys from here too. In verification mode, the executor checks each batch against them. Stateless.
 */
public final class OperatorFacts {
  private OperatorFacts() {}

  /** The facts of one run of an operator. Nothing is known of an operator that is not listed. */
  public static RowFacts of(RelNode operator) {
    return switch (operator.stripped()) {
      case PhenixRel own -> own.facts(OperatorFacts::of);
      case TableScan scan -> Scans.facts(scan.getTable());
      case Values values -> values.getTuples().size() <= 1 ? RowFacts.ONE_ROW : RowFacts.NONE;
      case Filter filter -> filtered(passedOn(filter), filter.getCondition());
      case Project project -> passedOn(project).projected(sources(project));
      case Sort sort -> sorted(sort);
      case Aggregate aggregate -> grouped(aggregate);
      case AsofJoin join -> of(join.getLeft()).unordered();
      case Join join -> joined(join);
      case Correlate join ->
          RowFacts.unique(
              join.getJoinType().projectsRight()
                  ? pairs(of(join.getLeft()), of(join.getRight()), width(join.getLeft()))
                  : of(join.getLeft()).uniqueKeys());
      case Union union -> union.all ? RowFacts.NONE : RowFacts.unique(List.of(allColumns(union)));
      case SetOp operation -> intersectedOrSubtracted(operation);
      default -> RowFacts.NONE;
    };
  }

  /**
   * Checks in verification mode that the rows of a physical plan have the facts of a logical one.
   */
  public static PhysicalPlan claimed(PhysicalPlan plan, RelNode equivalent) {
    if (Verification.current() instanceof Verification verification) {
      verification.claim(plan, of(equivalent));
    }
    return plan;
  }

  /** A subquery may become a join, which promises no order. */
  private static RowFacts passedOn(RelNode rel) {
    RowFacts input = of(rel.getInput(0));
    return input.order().isEmpty() || (RowOrder.isKeptBy(rel) && !NestedQueries.areAt(rel))
        ? input
        : input.unordered();
  }

  private static List<Integer> sources(Project project) {
    return project.getProjects().stream()
        .map(value -> value instanceof RexInputRef column ? column.getIndex() : -1)
        .toList();
  }

  /** A column that equals a constant is not needed in a key. */
  private static RowFacts filtered(RowFacts input, RexNode condition) {
    Set<Integer> fixed = new HashSet<>();
    forEachEquality(
        condition,
        (column, value) -> {
          if (RexUtil.isConstant(value)) {
            fixed.add(column.getIndex());
          }
        });
    return new RowFacts(
        input.order(),
        input.uniqueKeys().stream()
            .<Set<Integer>>map(key -> Sets.difference(key, fixed).immutableCopy())
            .toList());
  }

  /**
   * Visits the conjuncts that equate a column with a value that at most one of its values equals.
   */
  private static void forEachEquality(RexNode condition, BiConsumer<RexInputRef, RexNode> action) {
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      for (int side = 0; conjunct.isA(SqlKind.EQUALS) && side < 2; side++) {
        List<RexNode> operands = ((RexCall) conjunct).getOperands();
        RexNode value = operands.get(1 - side);
        if (operands.get(side) instanceof RexInputRef column
            && areComparedExactly(column.getType(), value.getType())) {
          action.accept(column, value);
        }
      }
    }
  }

  private static boolean areComparedExactly(RelDataType column, RelDataType value) {
    return (SqlTypeUtil.isExactNumeric(column) && SqlTypeUtil.isExactNumeric(value))
        || Representation.fits(TypeMapping.dataType(value), TypeMapping.dataType(column));
  }

  private static RowFacts sorted(Sort sort) {
    if (sort.fetch instanceof RexLiteral rows
        && rows.getValue() instanceof Number count
        && count.doubleValue() <= 1) {
      return RowFacts.ONE_ROW;
    }
    RowFacts input = of(sort.getInput());
    return RowOrder.isKeptBy(sort) ? input : new RowFacts(RowOrder.keys(sort), input.uniqueKeys());
  }

  private static RowFacts grouped(Aggregate aggregate) {
    if (aggregate.getGroupSets().size() > 1) {
      return RowFacts.NONE;
    }
    List<Integer> groups = aggregate.getGroupSet().asList();
    List<Set<Integer>> keys = new ArrayList<>();
    keys.add(Set.copyOf(ImmutableBitSet.range(groups.size()).asList()));
    keys.addAll(of(aggregate.getInput()).projected(groups).uniqueKeys());
    return RowFacts.unique(keys);
  }

  private static RowFacts intersectedOrSubtracted(SetOp operation) {
    RelNode first = operation.getInput(0);
    List<Set<Integer>> keys = new ArrayList<>();
    if (RelOptUtil.areRowTypesEqual(first.getRowType(), operation.getRowType(), false)) {
      keys.addAll(of(first).uniqueKeys());
    }
    if (!operation.all) {
      keys.add(allColumns(operation));
    }
    return RowFacts.unique(keys);
  }

  /** A side keeps its keys if no row of it is repeated, and none is added. */
  private static RowFacts joined(Join join) {
    JoinRelType type = join.getJoinType();
    RowFacts left = of(join.getLeft());
    if (!type.projectsRight() || type == JoinRelType.FULL) {
      return type == JoinRelType.FULL ? RowFacts.NONE : left.unordered();
    }
    RowFacts right = of(join.getRight());
    int width = width(join.getLeft());
    Set<Integer> leftMatched = new HashSet<>();
    Set<Integer> rightMatched = new HashSet<>();
    forEachEquality(
        join.getCondition(),
        (column, value) -> {
          if (value instanceof RexInputRef other
              && column.getIndex() < width != other.getIndex() < width) {
            (column.getIndex() < width ? leftMatched : rightMatched)
                .add(column.getIndex() < width ? column.getIndex() : column.getIndex() - width);
          }
        });
    List<Set<Integer>> keys = new ArrayList<>(pairs(left, right, width));
    if (!type.generatesNullsOnLeft() && right.isUnique(rightMatched)) {
      keys.addAll(left.uniqueKeys());
    }
    if (!type.generatesNullsOnRight() && left.isUnique(leftMatched)) {
      keys.addAll(pairs(RowFacts.ONE_ROW, right, width));
    }
    return RowFacts.unique(keys);
  }

  /** Each key of the left side together with each of the right side. */
  private static List<Set<Integer>> pairs(RowFacts left, RowFacts right, int leftWidth) {
    List<Set<Integer>> pairs = new ArrayList<>();
    for (Set<Integer> leftKey : left.uniqueKeys()) {
      for (Set<Integer> rightKey : right.uniqueKeys()) {
        pairs.add(
            Stream.concat(leftKey.stream(), rightKey.stream().map(column -> column + leftWidth))
                .collect(Collectors.toUnmodifiableSet()));
      }
    }
    return pairs;
  }

  private static Set<Integer> allColumns(RelNode rel) {
    return Set.copyOf(ImmutableBitSet.range(width(rel)).asList());
  }

  private static int width(RelNode rel) {
    return rel.getRowType().getFieldCount();
  }
}
