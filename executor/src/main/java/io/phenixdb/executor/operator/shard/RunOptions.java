package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.executor.operator.explain.QueryProfile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options for running a plan fragment on one shard.
 *
 * @param narrowings the filters of the joins above the gather
 * @param readsAhead whether all rows are wanted, so that several threads may read them
 * @param profiled whether each operator is measured
 * @param threads how many may work for it at most
 */
record RunOptions(
    List<Narrowing> narrowings,
    boolean readsAhead,
    boolean profiled,
    int threads,
    long workMemoryBytes) {

  /** A join's filter on an output column. Only its range travels to another node. */
  record Narrowing(int column, JoinFilter filter) {}

  /** Where the run counts. */
  @Nullable QueryProfile newProfile() {
    return profiled ? new QueryProfile() : null;
  }
}
