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
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads single rows at the leaders of their shards, in one request and without a transaction. One
 * request for each node and kind of lookup is in flight; the keys that sessions bring meanwhile
 * form the next. Any failure or delay leaves the key to an ordinary transaction. Thread-safe.
 */
final class RemoteLookups {
  private static final int MAX_KEYS = 256;
  private static final long MAX_REPLY_BYTES = 1 << 20;

  /** A lookup cannot be cancelled, so it does not wait long. */
  private static final long WAIT_MILLIS = 100;

  /** A node that has failed, or runs release 7e9813f1, is not asked for so long. */
  private static final long BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ClusterNode node;
  private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();

  /** Has an entry while a sender runs. Guarded by itself. */
  private final Map<Route, List<Waiter>> waiting = new HashMap<>();

  private record Route(String leader, PointLookup lookup) {}

  private record Waiter(
      int shard, ColumnVector[] key, CompletableFuture<PointLookup.@Nullable Found> result) {}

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
  }

  PointLookup.@Nullable Found lookUp(int shard, PointLookup lookup, ColumnVector[] key) {
    String leader = node.nodes().leader(shard);
    if (leader == null
        || leader.equals(node.nodes().self())
        || (failedNanos.get(leader) instanceof Long failed
            && System.nanoTime() - failed < BACKOFF_NANOS)) {
      return null;
    }
    Waiter waiter = new Waiter(shard, key, new CompletableFuture<>());
    try {
      return enqueue(new Route(leader, lookup), waiter)
          ? waiter.result.get(WAIT_MILLIS, TimeUnit.MILLISECONDS)
          : null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    } catch (ExecutionException | TimeoutException e) {
      return null;
    }
  }

  private boolean enqueue(Route route, Waiter waiter) {
    synchronized (waiting) {
      List<Waiter> next =
          waiting.computeIfAbsent(
              route,
              _ -> {
                node.threads().execute(() -> sendAll(route));
                return new ArrayList<>();
              });
      return next.size() < MAX_KEYS && next.add(waiter);
    }
  }

  private List<Waiter> take(Route route) {
    synchronized (waiting) {
      List<Waiter> taken = Objects.requireNonNull(waiting.remove(route));
      if (!taken.isEmpty()) {
        waiting.put(route, new ArrayList<>());
      }
      return taken;
    }
  }

  private void sendAll(Route route) {
    for (List<Waiter> waiters = take(route); !waiters.isEmpty(); waiters = take(route)) {
      try {
        send(route, waiters);
      } catch (RuntimeException | OutOfMemoryError e) {
        failedNanos.put(route.leader, System.nanoTime());
        waiters.forEach(waiter -> waiter.result.complete(null));
      }
    }
  }

  private void send(Route route, List<Waiter> waiters) {
    Rows keys = new Rows();
    waiters.forEach(waiter -> keys.add(waiter.key, 0));
    int[] shards = waiters.stream().mapToInt(Waiter::shard).toArray();
    Reply reply =
        node.peers().ask(route.leader, peer -> peer.lookUp(route.lookup, shards, keys.build()));
    for (int i = 0; i < shards.length; i++) {
      int position = reply.positions[i];
      waiters
          .get(i)
          .result
          .complete(
              position == PointReader.UNDECIDED
                  ? null
                  : new PointLookup.Found(
                      reply.rows, position, position < 0 ? Tier.HOT : reply.tiers.get(position)));
    }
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
      if (node.servesNewest(shards[i])
          && readers.computeIfAbsent(shards[i], shard -> reader(shard, lookup)).orElse(null)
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
    return catalog.version() == lookup.catalogVersion()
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
