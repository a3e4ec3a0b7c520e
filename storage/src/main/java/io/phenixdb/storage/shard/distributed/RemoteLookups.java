package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.transaction.PointLookup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads single rows at the leaders of their shards, without a transaction. One request serves many
 * sessions. Any failure or delay leaves the key to an ordinary transaction. Thread-safe.
 */
final class RemoteLookups {
  private static final long MAX_REPLY_BYTES = 1 << 20;

  private final ClusterNode node;
  private final RequestBatches<Route, Key, PointLookup.Found> requests;

  private record Route(String leader, PointLookup lookup) {}

  private record Key(int shard, ColumnVector[] values) {}

  /**
   * The reply for some keys.
   *
   * @param positions for each key its position in {@code rows}, or a constant of {@link
   *     PointReader}
   * @param tiers of the rows
   */
  record Reply(int[] positions, Batch rows, List<Tier> tiers) {}

  RemoteLookups(ClusterNode node) {
    this.node = node;
    this.requests = new RequestBatches<>(node.threads(), this::send);
  }

  PointLookup.@Nullable Found lookUp(int shard, PointLookup lookup, ColumnVector[] key) {
    String leader = node.nodes().leader(shard);
    return leader == null || leader.equals(node.nodes().self())
        ? null
        : RequestBatches.await(requests.submit(new Route(leader, lookup), new Key(shard, key)));
  }

  private List<PointLookup.@Nullable Found> send(Route route, List<Key> keys) {
    Rows values = new Rows();
    int[] shards = new int[keys.size()];
    for (int i = 0; i < shards.length; i++) {
      shards[i] = keys.get(i).shard;
      values.add(keys.get(i).values, 0);
    }
    Reply reply =
        node.peers().ask(route.leader, peer -> peer.lookUp(route.lookup, shards, values.build()));
    List<PointLookup.@Nullable Found> found = new ArrayList<>();
    for (int position : reply.positions) {
      Tier tier = position < 0 ? Tier.HOT : reply.tiers.get(position);
      found.add(
          position == PointReader.UNDECIDED
              ? null
              : new PointLookup.Found(reply.rows, position, tier));
    }
    return found;
  }

  /** Answers another node. */
  Reply answer(PointLookup lookup, int[] shards, Batch keys) {
    Map<Integer, Optional<PointReader>> readers = new HashMap<>();
    ColumnVector[] key = new ColumnVector[lookup.keyColumns().size()];
    ColumnVector[] columns = new ColumnVector[lookup.columns().size()];
    Rows rows = new Rows();
    List<Tier> tiers = new ArrayList<>();
    int[] positions = new int[shards.length];
    Arrays.fill(positions, PointReader.UNDECIDED);
    for (int i = 0; i < shards.length && rows.bytes < MAX_REPLY_BYTES; i++) {
      if (readers.computeIfAbsent(shards[i], shard -> reader(shard, lookup)).orElse(null)
          instanceof PointReader reader) {
        int[] row = {i};
        Arrays.setAll(key, column -> keys.column(column).gather(row, 1));
        int found = reader.read(null, key, columns);
        positions[i] = found < 0 ? found : tiers.size();
        if (found >= 0) {
          rows.add(columns, found);
          tiers.add(reader.foundTier());
        }
      }
    }
    return new Reply(positions, rows.build(), tiers);
  }

  /** Empty also where reads are recorded, because the record names the session. */
  private Optional<PointReader> reader(int shard, PointLookup lookup) {
    CatalogVersion catalog = node.catalog();
    return node.tryServeNewest(shard)
            && catalog.version() == lookup.catalogVersion()
            && catalog.table(lookup.tableId()) instanceof TableDefinition table
            && node.participant(shard) instanceof ShardParticipant leader
            && leader.system().recorder() == null
        ? Optional.ofNullable(
            leader
                .system()
                .pointReader(
                    catalog,
                    table,
                    lookup.keyColumns(),
                    lookup.columns().stream().mapToInt(Integer::intValue).toArray(),
                    0))
        : Optional.empty();
  }

  /** Collects single rows into a batch. */
  private static final class Rows {
    private final List<ColumnBuilder> builders = new ArrayList<>();
    private int count;
    private long bytes;

    void add(ColumnVector[] columns, int row) {
      for (int i = 0; i < columns.length; i++) {
        if (count == 0) {
          builders.add(new ColumnBuilder(columns[i].type(), 1));
        }
        builders.get(i).appendFrom(columns[i], row);
      }
      count++;
      bytes += RowSizes.bytes(columns, row, row + 1);
    }

    Batch build() {
      return Batch.of(
          count, builders.stream().map(ColumnBuilder::build).toArray(ColumnVector[]::new));
    }
  }
}
