package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.AccessEvent.TableAccess;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.transaction.journal.AccessRecorder;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Gathers what a transaction, or one statement of it, reads, and records it at its end.
 * Thread-safe, for several threads may read for one transaction.
 */
final class AccessTrace {
  private static final int TIERS = Tier.values().length;

  private final AccessRecorder recorder;
  private final long transactionId;
  private final Map<Long, Table> tables = new LinkedHashMap<>();
  private final long atMillis;
  private final long beganNanos;
  private long sessionId;

  private static final class Table {
    final long[] rowsByTier = new long[TIERS];
    long[] rowIds = new long[4];
    int count;

    void add(long rowId, Tier tier) {
      rowsByTier[tier.ordinal()]++;
      name(rowId);
    }

    void name(long rowId) {
      if (count < AccessEvent.MAX_ROW_IDS) {
        if (count == rowIds.length) {
          rowIds = Arrays.copyOf(rowIds, 2 * count);
        }
        rowIds[count++] = rowId;
      }
    }
  }

  AccessTrace(AccessRecorder recorder, long transactionId) {
    this.recorder = recorder;
    this.transactionId = transactionId;
    this.atMillis = recorder.nowMillis();
    this.beganNanos = System.nanoTime();
  }

  /** Whose transaction it is. */
  synchronized void setSession(long id) {
    sessionId = id;
  }

  /** Committed rows were fetched one by one; own ones, with negative ids, are skipped. */
  synchronized void fetched(long tableId, long[] rowIds, RowBlock[] blocks, int count) {
    Table table = tables.computeIfAbsent(tableId, id -> new Table());
    for (int i = 0; i < count; i++) {
      if (rowIds[i] > 0) {
        table.add(rowIds[i], blocks[i].tier());
      }
    }
  }

  /** Rows were scanned. */
  synchronized void scanned(long tableId, ScanStatistics statistics) {
    Table table = tables.computeIfAbsent(tableId, id -> new Table());
    statistics.perTier().forEach((tier, sums) -> table.rowsByTier[tier.ordinal()] += sums[0]);
  }

  /** The transaction has ended. */
  synchronized void end() {
    if (tables.isEmpty()) {
      return;
    }
    recorder.add(
        new AccessEvent(
            atMillis,
            (System.nanoTime() - beganNanos) / 1000,
            transactionId,
            sessionId,
            accesses()));
  }

  private List<TableAccess> accesses() {
    return tables.entrySet().stream()
        .map(entry ->
            new TableAccess(
                entry.getKey(),
                entry.getValue().rowsByTier,
                Arrays.copyOf(entry.getValue().rowIds, entry.getValue().count)))
        .toList();
  }
}
