package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.runtime.protocol.NotSent;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;

/**
 * The rows of a plan fragment that runs in the shards, one shard after the other.
 *
 * <p>The fragment's parameters are those of the statement, then {@code values} in reverse order,
 * then the number of the shard. A fragment also gives the right rows when it runs once over whole
 * tables as shard 0, which is what happens if a distribution has changed since planning, or if its
 * working tables cannot be sent.
 *
 * @param input the fragment; it has no subqueries, and its working tables are broadcast to the
 *     shards
 * @param sources the tables of which each shard reads its own rows; at least one
 * @param parameters positions of the statement's parameters that the fragment and the routes read
 * @param values what the coordinator computes for the fragment before it starts
 * @param routes only the shards that all of them select can return rows
 * @param tenants those of the text search in the fragment, for the coordinator to weigh its words
 * @param rowsRead an estimate for all shards together
 * @param readsRowIds whether the fragment reads row ids, as the input of a modification does
 */
@WireName("ShardGather")
public record ShardGather(
    PhysicalPlan input,
    List<Source> sources,
    List<Integer> parameters,
    List<Expression> values,
    List<Route> routes,
    @NotSent List<Expression> tenants,
    double rowsRead,
    boolean readsRowIds,
    PlanNotes notes)
    implements PhysicalPlan {

  /** A table, and the distribution that the fragment was planned for. */
  public record Source(TableDefinition table, Distribution distribution) {}

  /** Selects shards. The coordinator evaluates it with the fragment's parameters. */
  public sealed interface Route {}

  /**
   * The shards of some values of a table's distribution key.
   *
   * @param ordinals of the key's columns
   * @param keys each has one value for each column
   */
  @WireName("ByKey")
  public record ByKey(TableDefinition table, List<Integer> ordinals, List<List<Expression>> keys)
      implements Route {}

  /** The shards for which a condition is true. Its only column is the number of the shard. */
  @WireName("ByNumber")
  public record ByNumber(Expression condition) implements Route {}

  @Override
  public List<PlanColumn> columns() {
    return input.columns();
  }

  @Override
  public List<PhysicalPlan> inputs() {
    return List.of(input);
  }

  /** Whether the shards share the rows of a part of the fragment, or else each has them all. */
  public boolean divides(PhysicalPlan part) {
    return (TableReads.table(part) instanceof TableDefinition table
            && sources.stream().anyMatch(source -> source.table().id() == table.id()))
        || part.inputs().stream().anyMatch(this::divides);
  }
}
