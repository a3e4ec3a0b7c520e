package io.phenixdb.executor.session;

import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.executor.operator.StatementProgress;
import io.phenixdb.parser.text.SecretMasking;
import io.phenixdb.storage.catalog.CatalogChange;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A statement that is running: what sys.statements, cancel and progress bars see of it. Written by
 * the statement's thread, read by any.
 */
public final class StatementActivity implements StatementProgress {
  private final String sql;
  private final long startedMillis;
  private final Cancellation cancellation;
  private volatile long rowsDone;
  private volatile long helperCpuNanos;

  /** One more than the total, so that a new statement needs no volatile write for -1. */
  private volatile long totalPlusOne;

  private volatile long rowsToScan;
  private final LongAdder rowsScanned = new LongAdder();

  private volatile @Nullable IndexBuild indexBuild;
  private volatile @Nullable Tenant tenant;

  /** A value of the tenant column of a table. */
  public record Tenant(long tableId, String name) {}

  /** An index that a statement builds. */
  public record IndexBuild(long tableId, long indexId) {}

  /** A statement that begins now. */
  public StatementActivity(String sql, long startedMillis, Cancellation cancellation) {
    this.sql = sql;
    this.startedMillis = startedMillis;
    this.cancellation = cancellation;
  }

  /** The identity hash of a new object would cost a call into the JVM. */
  @Override
  public int hashCode() {
    return (int) startedMillis;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other;
  }

  /** The statement's text without passwords. */
  public String sql() {
    return SecretMasking.of(sql);
  }

  /** When it began, in milliseconds since the epoch. */
  public long startedMillis() {
    return startedMillis;
  }

  /** How it is asked to stop. */
  public Cancellation cancellation() {
    return cancellation;
  }

  /** Rows read, loaded, written or moved so far. */
  public long rowsDone() {
    return totalPlusOne > 0 || rowsToScan == 0 ? rowsDone : Math.min(rowsScanned.sum(), rowsToScan);
  }

  /**
   * Rows that will have been done at the end, or -1 when unknown. Of a query those of the large
   * tables that it has begun to read.
   */
  public long rowsTotal() {
    long toScan = rowsToScan;
    long total = totalPlusOne - 1;
    return total >= 0 || toScan == 0 ? total : toScan;
  }

  @Override
  public void tell(long done, long total) {
    rowsDone = done;
    totalPlusOne = total + 1;
  }

  /** The last index that it has begun to build, or null. */
  public @Nullable IndexBuild indexBuild() {
    return indexBuild;
  }

  /** Notes a change of the catalog that it begins. */
  public void begins(CatalogChange change) {
    indexBuild =
        switch (change) {
          case CatalogChange.CreateIndex(var index) -> new IndexBuild(index.tableId(), index.id());
          case CatalogChange.CreateTextIndex(var index) ->
              new IndexBuild(index.tableId(), index.id());
          case CatalogChange.CreateVectorIndex(var index) ->
              new IndexBuild(index.tableId(), index.id());
          default -> indexBuild;
        };
  }

  /** The tenant that it works for; null if none of its plans has named one. */
  public @Nullable Tenant tenant() {
    return tenant;
  }

  @Override
  public boolean wantsTenant() {
    return tenant == null;
  }

  @Override
  public void worksFor(long tableId, String name) {
    tenant = new Tenant(tableId, name);
  }

  /** The CPU time that other threads have spent on it. */
  public long helperCpuNanos() {
    return helperCpuNanos;
  }

  @Override
  public synchronized void helped(long cpuNanos) {
    helperCpuNanos += cpuNanos;
  }

  @Override
  public synchronized void scans(long rows) {
    rowsToScan += rows;
  }

  @Override
  public void scanned(long rows) {
    rowsScanned.add(rows);
  }
}
