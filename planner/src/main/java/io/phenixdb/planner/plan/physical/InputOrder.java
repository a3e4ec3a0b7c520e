package io.phenixdb.planner.plan.physical;

/** How the rows of an operator follow those of its first input. */
public enum InputOrder {
  /** Each row of the input comes at most once, in its order. */
  KEPT,
  /** The order is kept, but a row may come several times, so a unique key leaves ties. */
  KEPT_WITH_REPEATS,
  /** No order is promised, perhaps only because the operator may spill. */
  LOST;

  /** That of one operator. */
  public static InputOrder of(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project _,
          PhysicalPlan.Filter _,
          PhysicalPlan.Limit _,
          ModifyPlan.Lock _,
          PhysicalPlan.Records _ ->
          KEPT;
      case PhysicalPlan.KeyLookupJoin join ->
          join.index() == null || join.kind() == JoinKind.SEMI || join.kind() == JoinKind.ANTI
              ? KEPT
              : KEPT_WITH_REPEATS;
      case PhysicalPlan.Leaf _,
          PhysicalPlan.VectorSearch _,
          PhysicalPlan.Expand _,
          PhysicalPlan.PathExpand _,
          PhysicalPlan.PatternCount _,
          PhysicalPlan.PatternMatch _,
          PhysicalPlan.TableFunction _,
          PhysicalPlan.Binary _,
          PhysicalPlan.Aggregate _,
          PhysicalPlan.Window _,
          PhysicalPlan.Sort _,
          PhysicalPlan.UnionAll _,
          PhysicalPlan.WithQueries _,
          AdaptivePlan _,
          ShardGather _,
          ModifyPlan _ ->
          LOST;
    };
  }

  /** That of all operators between the root of a plan and an operator on its leftmost path. */
  public static InputOrder between(PhysicalPlan root, PhysicalPlan source) {
    if (root.equals(source)) {
      return KEPT;
    }
    InputOrder own = of(root);
    InputOrder below = own == LOST ? LOST : between(root.inputs().getFirst(), source);
    return below == KEPT ? own : below;
  }
}
