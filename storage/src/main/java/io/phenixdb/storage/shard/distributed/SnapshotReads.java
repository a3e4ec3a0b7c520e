package io.phenixdb.storage.shard.distributed;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.transaction.BranchOperations.Settings;
import io.phenixdb.storage.transaction.BranchOperations.Snapshot;
import io.phenixdb.storage.transaction.BranchOperations.Start;
import io.phenixdb.storage.transaction.LocalBranch;
import io.phenixdb.storage.transaction.SnapshotRead;
import io.phenixdb.storage.transaction.SnapshotRead.Answer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends {@link SnapshotRead}s to the leaders of their shards, and answers those of other nodes. Any
 * failure or delay leaves a read to a branch, which finds the new leader or reports the error.
 * Thread-safe.
 */
final class SnapshotReads {
  private static final long MAX_REPLY_BYTES = 1 << 20;
  private static final Settings SETTINGS = new Settings(0, true, null, Durability.ON);

  private final ClusterNode node;
  private final RequestBatches<String, Request, Answer> requests;

  /** A read in a snapshot. */
  record Request(Snapshot snapshot, SnapshotRead read) {}

  SnapshotReads(ClusterNode node) {
    this.node = node;
    this.requests =
        new RequestBatches<>(
            node.threads(), (leader, batch) -> node.peers().ask(leader, peer -> peer.read(batch)));
  }

  /** Whether another node leads a shard that takes reads without a branch. */
  boolean isElsewhere(@Nullable String leader) {
    return leader != null && !leader.equals(node.nodes().self()) && node.home().recorder() == null;
  }

  /** As {@link io.phenixdb.storage.transaction.ShardAccess#read}. */
  List<@Nullable Answer> ask(Snapshot snapshot, List<SnapshotRead> reads) {
    List<Supplier<@Nullable Answer>> sent =
        reads.stream().map(read -> send(new Request(snapshot, read))).toList();
    List<@Nullable Answer> answers = new ArrayList<>();
    sent.forEach(answer -> answers.add(answer.get()));
    return answers;
  }

  /** Starts a read, and returns what waits for its answer. */
  private Supplier<@Nullable Answer> send(Request request) {
    SnapshotRead read = request.read();
    String leader = node.nodes().leader(read.shard());
    if (leader == null || !isElsewhere(leader)) {
      return () -> read instanceof SnapshotRead.Versions ? tryRead(request, 0) : null;
    }
    node.demand().countRequest(read.shard());
    FollowerReads reads = node.followerReads();
    // The search that follows needs the same confirmation.
    if (read instanceof SnapshotRead.WordCounts
        && reads.substitute(read.shard()) instanceof ShardParticipant replica) {
      CompletableFuture<@Nullable Boolean> confirmed =
          reads.confirm(replica, request.snapshot().timestamp());
      if (!confirmed.isDone()) {
        return () -> {
          var _ = RequestBatches.await(confirmed);
          return sendToReplicaOr(leader, request).get();
        };
      }
    }
    return sendToReplicaOr(leader, request);
  }

  private Supplier<@Nullable Answer> sendToReplicaOr(String leader, Request request) {
    if (tryOwnReplica(request) instanceof Answer own) {
      return () -> own;
    }
    CompletableFuture<@Nullable Answer> answer = requests.submit(leader, request);
    return () -> RequestBatches.await(answer);
  }

  /** Answers another node. */
  List<@Nullable Answer> answer(List<Request> batch) {
    List<@Nullable Answer> answers = new ArrayList<>();
    long roomBytes = MAX_REPLY_BYTES;
    for (Request request : batch) {
      Answer answer = roomBytes > 0 ? tryRead(request, roomBytes) : null;
      roomBytes -= answer != null && answer.rows() instanceof Batch rows ? RowSizes.bytes(rows) : 0;
      answers.add(answer);
    }
    return answers;
  }

  /** Null unless this node's replica is known to have the snapshot, as it is after a search. */
  private @Nullable Answer tryOwnReplica(Request request) {
    FollowerReads reads = node.followerReads();
    if (!(request.read() instanceof SnapshotRead.Versions)
        && reads.substitute(request.read().shard()) instanceof ShardParticipant replica
        && replica.isComplete(request.snapshot().timestamp())
        && reads.beginOn(replica, start(request.snapshot())) instanceof LocalBranch branch) {
      return unlessFailed(() -> readAndEnd(branch, request.read(), MAX_REPLY_BYTES));
    }
    return null;
  }

  private static Start start(Snapshot snapshot) {
    return new Start(
        IsolationLevel.SNAPSHOT, true, false, snapshot.timestamp(), snapshot, SETTINGS);
  }

  private @Nullable Answer tryRead(Request request, long roomBytes) {
    if (!(node.participant(request.read().shard()) instanceof ShardParticipant leader)
        || !leader.leads()) {
      return null;
    }
    return unlessFailed(() ->
        request.read() instanceof SnapshotRead.Versions read
            ? versions(leader, request.snapshot(), read.tableIds())
            : readAndEnd(
                new LocalBranch(
                    leader.shard(), leader.system(), start(request.snapshot()), leader.snapshots()),
                request.read(),
                roomBytes));
  }

  private static @Nullable Answer unlessFailed(Supplier<@Nullable Answer> read) {
    try {
      return read.get();
    } catch (DatabaseException e) {
      if (e.state() == SqlState.QUERY_CANCELED) {
        throw e;
      }
      return null;
    }
  }

  private static Answer versions(ShardParticipant leader, Snapshot snapshot, long[] tableIds) {
    var _ = leader.snapshots().await(snapshot);
    long[] versions = new long[tableIds.length];
    Arrays.setAll(
        versions,
        i ->
            leader.state().table(tableIds[i]) instanceof TableStore store
                ? store.versionAt(snapshot.timestamp())
                : TableReader.NO_VERSION);
    return new Answer(versions, null, null);
  }

  private static @Nullable Answer readAndEnd(
      LocalBranch branch, SnapshotRead read, long roomBytes) {
    try {
      return read instanceof SnapshotRead.WordCounts counts
          ? wordCounts(branch, counts)
          : rows(branch, (SnapshotRead.Keys) read, roomBytes);
    } finally {
      branch.end();
    }
  }

  private static @Nullable Answer wordCounts(LocalBranch branch, SnapshotRead.WordCounts read) {
    for (TextIndexDefinition index : branch.catalog().textIndexesOf(read.tableId())) {
      if (index.id() == read.indexId()) {
        CorpusStatistics corpus = branch.transaction().read(index).statistics();
        LongStream counts = read.words().stream().mapToLong(corpus.counts()::textsWith);
        return new Answer(
            LongStream.concat(LongStream.of(corpus.texts(), corpus.words()), counts).toArray(),
            null,
            null);
      }
    }
    return null;
  }

  private static @Nullable Answer rows(LocalBranch branch, SnapshotRead.Keys read, long roomBytes) {
    TableReader reader =
        branch.transaction().read(requireNonNull(branch.catalog().table(read.tableId())));
    long[] rowIds = new long[read.values().size()];
    reader.lookup(read.key(), read.values(), rowIds);
    long[] found = Arrays.stream(rowIds).filter(id -> id != TableReader.NO_ROW).toArray();
    ScanStatistics statistics = new ScanStatistics();
    if (reader.batchRows(found, found.length, read.columns(), statistics) < found.length) {
      return null;
    }
    Batch rows = reader.fetch(found, found.length, read.columns(), statistics);
    return RowSizes.bytes(rows) > roomBytes ? null : new Answer(rowIds, rows, statistics);
  }
}
