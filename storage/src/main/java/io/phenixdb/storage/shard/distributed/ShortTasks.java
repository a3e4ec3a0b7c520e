package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.transaction.BranchOperations.Start;
import io.phenixdb.storage.transaction.LocalBranch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@linkplain ShardTask#isShort short} tasks of shards that other nodes lead: on this
 * node's replica if that has the snapshot, and else in one request with the tasks of other
 * sessions. After any failure or delay, a task runs on its own, which finds the new leader or
 * reports the error. Thread-safe.
 */
final class ShortTasks {
  private static final long MAX_RESULT_BYTES = 64 << 10;

  /** Fewer tasks take less time than it takes to wake another thread. */
  private static final int TASKS_PER_THREAD = 8;

  private final ClusterNode node;
  private final RequestBatches<String, Request, List<Batch>> requests;

  /** An encoded task, and the read-only branch that it needs. */
  record Request(int shard, Start start, byte[] task) {}

  ShortTasks(ClusterNode node) {
    this.node = node;
    this.requests =
        new RequestBatches<>(
            node.threads(),
            (leader, batch) -> node.peers().ask(leader, peer -> peer.runShort(batch)));
  }

  /** Starts a task, and does not wait for another node. */
  BatchCursor start(
      int shard, Start start, Catalog catalog, ShardTask task, Supplier<BatchCursor> alone) {
    Supplier<BatchCursor> atLeader =
        () -> send(new Request(shard, start, task.encode(catalog)), alone);
    FollowerReads reads = node.followerReads();
    if (!(reads.substitute(shard) instanceof ShardParticipant replica)) {
      return atLeader.get();
    }
    long snapshot = start.snapshot().timestamp();
    CompletableFuture<@Nullable Boolean> confirmed = reads.confirm(replica, snapshot);
    if (confirmed.isDone() && !replica.isComplete(snapshot)) {
      return atLeader.get();
    }
    return new FallbackCursor(
        () -> {
          var _ = RequestBatches.await(confirmed);
          return replica.isComplete(snapshot)
                  && reads.beginOn(replica, start) instanceof LocalBranch branch
              ? branch.runAndEnd(() -> task)
              : null;
        },
        atLeader);
  }

  private BatchCursor send(Request request, Supplier<BatchCursor> alone) {
    String leader = node.nodes().leader(request.shard());
    if (leader == null || !node.reads().isElsewhere(leader)) {
      return alone.get();
    }
    CompletableFuture<@Nullable List<Batch>> answer = requests.submit(leader, request);
    return new FallbackCursor(
        () ->
            RequestBatches.await(answer) instanceof List<Batch> batches
                ? BatchCursor.of(batches.iterator())
                : null,
        alone);
  }

  /** The rows of each task of another node, or null. */
  List<@Nullable List<Batch>> answer(List<Request> batch) {
    int perThread =
        Math.max(
            TASKS_PER_THREAD,
            Math.ceilDiv(batch.size(), Runtime.getRuntime().availableProcessors()));
    List<@Nullable List<Batch>> answers = new ArrayList<>();
    node.peers()
        .inParallel(batch.stream().gather(Gatherers.windowFixed(perThread)).toList(), this::runAll)
        .forEach(answers::addAll);
    return answers;
  }

  private List<@Nullable List<Batch>> runAll(List<Request> part) {
    List<@Nullable List<Batch>> answers = new ArrayList<>();
    part.forEach(request -> answers.add(tryRun(request)));
    return answers;
  }

  private @Nullable List<Batch> tryRun(Request request) {
    List<Batch> batches = new ArrayList<>();
    long roomBytes = MAX_RESULT_BYTES;
    try (BatchCursor rows =
        new PeerService.Local(node)
            .run(request.shard(), request.start(), request.task(), new CompletableFuture<>())) {
      while (roomBytes >= 0 && rows.next() instanceof Batch batch) {
        batches.add(batch);
        roomBytes -= RowSizes.bytes(batch);
      }
    } catch (DatabaseException e) {
      return null;
    }
    return roomBytes < 0 ? null : batches;
  }
}
