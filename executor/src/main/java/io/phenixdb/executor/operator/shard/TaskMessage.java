package io.phenixdb.executor.operator.shard;

import io.phenixdb.planner.advisor.Footprint;
import io.phenixdb.planner.lowering.distribute.ShardSafety;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Instant;
import java.util.List;

/**
 * A task as it travels to another node.
 *
 * @param fragment the encoded plan, which is the same for all shards and executions
 * @param parameters the rows of each working table of the fragment, the query of its text search,
 *     then its parameters
 * @param timeoutMillis what is left of the statement's time; 0 for no limit
 */
record TaskMessage(
    byte[] fragment,
    List<FragmentCodecs.Value> parameters,
    RunOptions options,
    SessionFacts session,
    Instant statementStart,
    long timeoutMillis,
    long temporaryFileLimitBytes) {

  byte[] encode(Catalog catalog) {
    return FragmentCodecs.ALL.encode(TaskMessage.class, this, catalog);
  }

  /** Decodes a message; XX001 for invalid bytes. */
  static TaskMessage decode(byte[] bytes, Catalog catalog) {
    return FragmentCodecs.ALL.decode(TaskMessage.class, bytes, catalog);
  }

  /** Decodes the fragment; XX001 if it has an operator that may not run in a shard. */
  PhysicalPlan plan(Catalog catalog) {
    PhysicalPlan plan = FragmentCodecs.ALL.decode(PhysicalPlan.class, fragment, catalog);
    PhysicalPlan query = plan instanceof ModifyPlan.OfTable change ? change.input() : plan;
    for (PhysicalPlan operator : Footprint.operators(query)) {
      if (!ShardSafety.allowsKind(operator)
          && !(operator instanceof PhysicalPlan.WorkingTable)
          && !(operator instanceof PhysicalPlan.FilteredSearch)) {
        throw new DatabaseException(
            SqlState.DATA_CORRUPTED,
            "a plan fragment has the operator " + operator.getClass().getSimpleName());
      }
    }
    return plan;
  }
}
