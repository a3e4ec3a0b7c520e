package io.phenixdb.executor.command.statistics;

import io.phenixdb.planner.catalog.foreign.ForeignSources;
import io.phenixdb.planner.catalog.statistics.ColumnStatistics;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Statistics of the tables of one database, sampled when a plan first asks for a column and again
 * when the table has doubled, halved or been altered since. A sample reads at most {@value
 * #MAX_BLOCKS} blocks, whatever the size of the table, and leaves the cold tier alone as long as
 * there are rows elsewhere.
 *
 * <p>Thread-safe. Two threads may sample the same column at the same time; either result serves.
 */
public final class SampledStatistics implements TableStatistics {
  private static final int MAX_BLOCKS = 32;
  private static final double GROWTH = 2;

  private final StorageEngine engine;
  private final ForeignSources foreignSources;
  private final Map<ColumnKey, Sampled> columns = new ConcurrentHashMap<>();
  private final AtomicLong version = new AtomicLong();
  private final AtomicLong newestCatalog = new AtomicLong();

  private record ColumnKey(long tableId, int columnId) {}

  /** A sample and what it depends on. */
  private record Sampled(
      @Nullable ColumnStatistics statistics, double rows, @Nullable TableDefinition table) {}

  /** Statistics of an engine's tables; the engine stays the caller's. */
  public SampledStatistics(StorageEngine engine, ForeignSources foreignSources) {
    this.foreignSources = foreignSources;
    this.engine = engine;
  }

  @Override
  public double rows(long tableId) {
    return engine.rowCount(tableId);
  }

  @Override
  public ForeignSources foreignSources() {
    return foreignSources;
  }

  @Override
  public long version() {
    return version.get();
  }

  /** Forgets what is known about a table, or about all: it is sampled again when asked for. */
  public void renew(@Nullable TableDefinition table) {
    columns.keySet().removeIf(key -> table == null || key.tableId() == table.id());
    version.incrementAndGet();
  }

  @Override
  public @Nullable ColumnStatistics column(long tableId, int columnId) {
    double rows = rows(tableId);
    Catalog catalog = engine.catalog();
    if (newestCatalog.getAndAccumulate(catalog.version(), Math::max) < catalog.version()) {
      // Tables that were dropped would stay for ever.
      columns.keySet().removeIf(key -> catalog.table(key.tableId()) == null);
    }
    TableDefinition table = catalog.table(tableId);
    ColumnKey key = new ColumnKey(tableId, columnId);
    Sampled known = columns.get(key);
    if (known == null
        || !Objects.equals(known.table(), table)
        || rows > known.rows() * GROWTH
        || rows * GROWTH < known.rows()) {
      known = new Sampled(sample(tableId, columnId, rows), rows, table);
      columns.put(key, known);
    }
    return known.statistics();
  }

  private @Nullable ColumnStatistics sample(long tableId, int columnId, double rows) {
    try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, true)) {
      TableDefinition table = transaction.catalog().table(tableId);
      int ordinal = table == null ? -1 : ordinal(table, columnId);
      if (table == null || ordinal < 0 || !ColumnSample.fits(table.columns().get(ordinal).type())) {
        return null;
      }
      ColumnSample sample = new ColumnSample(MAX_BLOCKS);
      read(transaction, table, ordinal, EnumSet.of(Tier.HOT, Tier.WARM), sample);
      if (sample.isEmpty()) {
        read(transaction, table, ordinal, EnumSet.of(Tier.COLD), sample);
      }
      return sample.isEmpty() ? null : sample.statistics(rows);
    }
  }

  private static int ordinal(TableDefinition table, int columnId) {
    for (int i = 0; i < table.columns().size(); i++) {
      if (table.columns().get(i).id() == columnId) {
        return i;
      }
    }
    return -1;
  }

  private static void read(
      Transaction transaction,
      TableDefinition table,
      int ordinal,
      Set<Tier> tiers,
      ColumnSample sample) {
    ScanRequest request = new ScanRequest(new int[] {ordinal}, List.of(), tiers, MAX_BLOCKS);
    try (BatchCursor cursor = transaction.read(table).scan(request, new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        sample.add(batch.column(0));
      }
    }
  }
}
