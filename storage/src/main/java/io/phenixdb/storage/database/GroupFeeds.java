package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.transaction.ShardGroup;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The change feeds of shards in one process.
 *
 * @param engines by the numbers of their shards
 */
record GroupFeeds(ShardGroup group, Supplier<List<StorageDatabase>> engines)
    implements FeedSources {
  /** The engines that the committed shard map names. */
  private List<StorageDatabase> committed() {
    int count = engines.get().getFirst().catalog().sharding().groupCount();
    return engines.get().subList(0, count + 1);
  }

  private static JournalFeeder feeder(StorageDatabase engine) {
    return requireNonNull(engine.parts().journal());
  }

  @Override
  public long horizon() {
    long newest =
        committed().stream()
            .mapToLong(engine -> engine.state().published().timestamp())
            .max()
            .orElseThrow();
    group.awaitApplied(0, newest); // It may add shards.
    IntStream.range(1, committed().size()).forEach(shard -> group.awaitApplied(shard, newest));
    return newest;
  }

  @Override
  public Feed feed(int shard, long horizon) {
    return new LocalFeed(feeder(engines.get().get(shard)));
  }

  @Override
  public long lastChange(long tableId) {
    return committed().stream().mapToLong(engine -> engine.lastChange(tableId)).sum();
  }

  @Override
  public Duration pollInterval() {
    return Duration.ofMillis(5);
  }

  /**
   * Shards share their snapshots, so the feeder of an idle one would retain the old rows of all.
   */
  void releaseOldVersions() {
    if (engines.get().getFirst().parts().journal() instanceof JournalFeeder journal
        && journal.feeding()) {
      long horizon = horizon();
      committed().forEach(engine -> feeder(engine).releaseUpTo(horizon));
    }
  }
}
