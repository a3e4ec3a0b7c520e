package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.engine.report.RemoteUsage;
import io.phenixdb.storage.engine.report.SegmentInfo;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.tier.RemoteStores;
import io.phenixdb.storage.tier.remote.RemotePlaces;
import io.phenixdb.storage.transaction.CommitSequencer;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Reports the files and the metrics of an open database. Thread-safe. */
final class EngineReports {
  private final StorageDatabase.Parts parts;
  private final DatabaseState state;
  private final CommitSequencer sequencer;
  private final TransactionSystem transactions;

  EngineReports(StorageDatabase.Parts parts) {
    this.parts = parts;
    this.state = parts.state();
    this.sequencer = parts.sequencer();
    this.transactions = parts.transactions();
  }

  /** What a table has in a place in the network; null for a place that is none. */
  @Nullable RemoteUsage remoteUsage(long tableId, TierPlace place) {
    RemotePlaces places = parts.depot().places();
    TableStore store = state.table(tableId);
    if (places == null || store == null || !places.isRemote(place)) {
      return null;
    }
    long stored = 0;
    long waiting = 0;
    for (Segment segment : store.segments()) {
      if (segment.place().equals(place)) {
        boolean isHere = places.isWaiting(segment.name());
        stored += isHere ? 0 : segment.sizeBytes();
        waiting += isHere ? segment.sizeBytes() : 0;
      }
    }
    return new RemoteUsage(stored, waiting);
  }

  /**
   * All segments.
   *
   * @param isReplaced whether a segment with an id is about to be
   */
  List<SegmentInfo> segments(LongPredicate isReplaced) {
    List<SegmentInfo> infos = new ArrayList<>();
    for (TableStore store : state.tables()) {
      for (Segment segment : store.segments()) {
        infos.add(
            new SegmentInfo(
                store.tableId(),
                segment.id(),
                segment.tier(),
                segment.rows(),
                segment.ends().count(),
                segment.sizeBytes(),
                createdMillis(segment),
                segment.tier() == Tier.COLD ? "ZSTD" : "LIGHT",
                isReplaced.test(segment.id()),
                segment.location()));
      }
    }
    return infos;
  }

  private long createdMillis(Segment segment) {
    if (parts.options().directory() == null || RemoteStores.isRemote(segment.location())) {
      return 0;
    }
    try {
      return Files.getLastModifiedTime(Path.of(segment.location())).toMillis();
    } catch (IOException e) {
      // Replaced meanwhile, or not on this machine's disk.
      return 0;
    }
  }

  /**
   * Sums since the opening, and what is in memory now.
   *
   * @param backgroundFailures how often work in the background has failed
   */
  EngineMetrics metrics(long backgroundFailures, EngineMetrics.Checkpoints checkpoints) {
    long deltaRows = 0;
    long deltaBytes = 0;
    for (TableStore store : state.tables()) {
      TableStore.DeltaSize size = store.deltaSize();
      deltaRows += size.rows();
      deltaBytes += size.bytes();
    }
    CommitLog.Counters counters = parts.log().counters();
    return new EngineMetrics(
        transactions.commits(),
        transactions.rollbacks(),
        transactions.conflicts(),
        transactions.rejections(),
        counters.bytesWritten(),
        counters.syncs(),
        sequencer.rowsInserted(),
        sequencer.rowsDeleted(),
        deltaRows,
        deltaBytes,
        state.followers().memoryBytes(),
        state.snapshots().size(),
        transactions.waiting(),
        state.snapshots().oldest(state.published().timestamp()),
        sequencer.commitTimes(),
        new EngineMetrics.HotUse(state.hotBudget().usedBytes(), state.hotBudget().limitBytes()),
        parts.depot().cacheUse(),
        counters.failed(),
        backgroundFailures,
        checkpoints);
  }
}
