package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.sql2rel.TopDownGeneralDecorrelator;
import org.apache.calcite.tools.RelBuilder;

/**
 * Lateral joins as joins with what their right side is for all the rows of the left together
 * (Neumann, Improving Unnesting of Complex Queries, BTW 2025). A join stays as it is if its right
 * side reads a function's rows, or if {@link Decorrelation} does not allow the change.
 *
 * <p>Each one that reads no outer row is decorrelated separately, because Calcite confuses the
 * columns of consecutive ones.
 *
 * <p>The class that does this is experimental in Calcite, so an upgrade must run the random
 * queries.
 */
final class LateralJoins {
  private final RelBuilder builder;

  LateralJoins(RelBuilder builder) {
    this.builder = builder;
  }

  /** The plan without the lateral joins that can be decorrelated. */
  RelNode decorrelated(RelNode plan) {
    if (!Plans.has(plan, Correlate.class)) {
      return plan;
    }
    RelNode rel = OuterDomain.madeExact(withKeptJoins(plan.accept(new UnrelatedJoins())));
    rel = unnested(rel.accept(new DependentFunctions(builder)).accept(new OuterEqualities()));
    return Rewrites.bottomUp(rel, each -> each instanceof KeptJoin kept ? kept.join : each);
  }

  private RelNode withKeptJoins(RelNode rel) {
    return rel instanceof Correlate join
            && !Decorrelation.isDependent(join)
            && !Decorrelation.isValid(join)
        ? new KeptJoin(withIndependentParts(join, this::decorrelated))
        : withInputs(rel, this::withKeptJoins);
  }

  private RelNode unnested(RelNode rel) {
    return rel instanceof Correlate join
        ? OuterDomain.withoutEarlierJoins(
            TopDownGeneralDecorrelator.decorrelateQuery(
                withIndependentParts(join, this::unnested), builder))
        : withInputs(rel, this::unnested);
  }

  /** Rewrites the largest parts below an operator that read no outer row. */
  private static RelNode withIndependentParts(RelNode rel, UnaryOperator<RelNode> rewrite) {
    return withInputs(
        rel,
        input ->
            Decorrelation.isDependent(input)
                ? withIndependentParts(input, rewrite)
                : rewrite.apply(input));
  }

  private static RelNode withInputs(RelNode rel, UnaryOperator<RelNode> rewrite) {
    List<RelNode> inputs = rel.getInputs().stream().map(rewrite).toList();
    return inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs);
  }

  /** Hides a join from the decorrelator, which rewrites all that it finds below another one. */
  private static final class KeptJoin extends AbstractRelNode {
    private final RelNode join;

    KeptJoin(RelNode join) {
      super(join.getCluster(), join.getTraitSet());
      this.rowType = join.getRowType();
      this.join = join;
    }

    @Override
    public RelWriter explainTerms(RelWriter writer) {
      return super.explainTerms(writer).item("join", join.getId());
    }
  }
}
