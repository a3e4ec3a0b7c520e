package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNullElse;

import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The change feeds of a cluster's shards. Each replica keeps its own from the time that it was
 * copied, so the one that reaches back furthest is read.
 */
record ClusterFeeds(ClusterShardSet shards) implements FeedSources {
  /** The feeds of a node, as other nodes call them. */
  @WireName("Replicas")
  interface Replicas {
    /** The feed of the node's replica of a shard, once it is complete up to a timestamp. */
    @MethodId(-1806449838)
    Feed of(int shard, long horizon);

    /** The same feed, a batch at a time. */
    @MethodId(2506)
    PagedFeed paged(int shard, long horizon);
  }

  /** Answers other nodes. */
  Replicas replicas() {
    return new Replicas() {
      @Override
      public Feed of(int shard, long horizon) {
        return local(shard, horizon);
      }

      @Override
      public PagedFeed paged(int shard, long horizon) {
        return new PagedFeed.Server(local(shard, horizon));
      }
    };
  }

  /** As {@link Replicas#of}. */
  private Feed local(int shard, long horizon) {
    shards.node().awaitComplete(shard, horizon);
    if (shards.engine(shard) instanceof StorageDatabase engine
        && engine.parts().journal() instanceof JournalFeeder feeder
        && feeder.feeding()) {
      return new LocalFeed(feeder);
    }
    throw noFeed(shard);
  }

  private static DatabaseException noFeed(int shard) {
    return new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "no available replica of shard "
            + shard
            + " keeps a change feed; set change_feed = on on every node");
  }

  @Override
  public long horizon() {
    shards.node().observeAllShards(0);
    long now = shards.node().clock().now();
    shards.node().awaitComplete(0, now);
    return now;
  }

  @Override
  public Feed feed(int shard, long horizon) {
    List<String> nodes = shards.control().replicas(shard);
    List<Long> starts = shards.node().peers().inParallel(nodes, node -> start(node, shard));
    long earliest = starts.stream().reduce(Long.MAX_VALUE, Math::min);
    if (earliest == Long.MAX_VALUE) {
      throw noFeed(shard);
    }
    // A follower would first have to hear of the latest commits.
    int leader = nodes.indexOf(requireNonNullElse(shards.control().leader(shard), ""));
    return feedOn(
        nodes.get(
            leader >= 0 && starts.get(leader) == earliest ? leader : starts.indexOf(earliest)),
        shard,
        horizon);
  }

  private long start(String node, int shard) {
    try {
      return feedOn(node, shard, 0).completeAfter();
    } catch (DatabaseException unavailable) {
      return Long.MAX_VALUE;
    }
  }

  private Feed feedOn(String node, int shard, long horizon) {
    if (node.equals(shards.control().self())) {
      return local(shard, horizon);
    }
    return new Feed() {
      private @Nullable Conversation conversation;

      @Override
      public List<Part> readAfter(long tableId, long timestamp) {
        return ask(feed -> feed.readAfter(tableId, timestamp));
      }

      @Override
      public List<Part> readAllAfter(List<Long> tableIds, long timestamp) {
        release();
        conversation = shards.node().rpc().open(node, Replicas.class);
        return PagedFeed.readAllAfter(
            conversation.service(Replicas.class).paged(shard, horizon), tableIds, timestamp);
      }

      @Override
      public long completeAfter() {
        return ask(Feed::completeAfter);
      }

      @Override
      public long erasedUpTo(List<Long> tableIds) {
        return ask(feed -> feed.erasedUpTo(tableIds));
      }

      @Override
      public void release() {
        if (conversation != null) {
          conversation.close();
        }
      }

      private <T> T ask(Function<Feed, T> call) {
        return shards
            .node()
            .rpc()
            .ask(node, Replicas.class, replicas -> call.apply(replicas.of(shard, horizon)));
      }
    };
  }

  @Override
  public long lastChange(long tableId) {
    return shards.report(engine -> engine.lastChange(tableId)).stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  @Override
  public Duration pollInterval() {
    return Duration.ofMillis(50);
  }
}
