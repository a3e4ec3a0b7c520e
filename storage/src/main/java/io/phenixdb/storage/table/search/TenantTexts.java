package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.TenantColumns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.postings.TextIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The rows of a full-text index by their tenants, from which the word statistics of some tenants
 * are counted. Only visible, committed rows count, so the result does not depend on when the index
 * was merged.
 *
 * <p>The first search reads the tenant column, and each later one the rows that were committed
 * since. Nothing is stored in a file. Thread-safe.
 */
final class TenantTexts {
  /** The counts of fewer rows are made for each search. */
  private static final int LEAST_CACHED_ROWS = 4_096;

  private static final int ROW_BYTES = Long.BYTES + Integer.BYTES;

  private final TextIndex index;

  // Guarded by this.
  private final Map<String, Rows> byTenant = new HashMap<>();
  private final Map<List<String>, Counted> ofVersion = new HashMap<>();
  private int columnId = -1;
  private long version = TableReader.NO_VERSION;
  private long nextRowId = 1;
  private volatile long rowCount;

  /** Row ids, each with the number of words in its text. Only appended to. */
  private static final class Rows {
    long[] ids = new long[4];
    int[] words = new int[4];
    int size;

    void add(long rowId, int length) {
      if (size == ids.length) {
        ids = Arrays.copyOf(ids, 2 * size);
        words = Arrays.copyOf(words, 2 * size);
      }
      ids[size] = rowId;
      words[size++] = length;
    }

    Prefix prefix() {
      return new Prefix(ids, words, size);
    }
  }

  /** The rows of a tenant at one moment. */
  private record Prefix(long[] ids, int[] words, int size) {}

  private record Counted(RowIdSet rows, long words) {}

  TenantTexts(TextIndex index) {
    this.index = index;
  }

  /** The statistics of the rows of some tenants that a reader sees. */
  CorpusStatistics statistics(TableReader table, QueryText.Tenants tenants) {
    if (!(tenants.rowIds() instanceof long[] shown)) {
      return statistics(ofNames(table, tenants));
    }
    RowIdSet named =
        tenants.columnId() == QueryText.Tenants.ANY ? null : ofNames(table, tenants).rows();
    Rows rows = new Rows();
    for (long rowId : shown) {
      int words = rowId > 0 && (named == null || named.accepts(rowId)) ? index.words(rowId) : -1;
      if (words >= 0) {
        rows.add(rowId, words);
      }
    }
    return statistics(count(List.of(rows.prefix()), table));
  }

  private Counted ofNames(TableReader table, QueryText.Tenants tenants) {
    long seen = table.version();
    List<Prefix> parts;
    long firstUnknown;
    synchronized (this) {
      catchUp(table, seen, tenants.columnId());
      boolean isCurrent = seen == version && seen != TableReader.NO_VERSION;
      if (isCurrent && ofVersion.get(tenants.names()) instanceof Counted known) {
        return known;
      }
      parts = prefixes(byTenant, tenants);
      firstUnknown = isCurrent ? Long.MAX_VALUE : nextRowId;
    }
    if (firstUnknown < Long.MAX_VALUE) {
      Map<String, Rows> recent = new HashMap<>();
      read(table, tenants.columnId(), firstUnknown, tenants.names()::contains, recent);
      parts.addAll(prefixes(recent, tenants));
    }
    Counted counted = count(parts, table);
    remember(tenants, seen, counted);
    return counted;
  }

  private CorpusStatistics statistics(Counted counted) {
    RowIdSet rows = counted.rows();
    long[] few = rows.size() <= TextIndex.FEW_ROWS ? rows.toArray() : null;
    return new CorpusStatistics(rows.size(), counted.words(), index.countsAmong(rows, few));
  }

  private static List<Prefix> prefixes(Map<String, Rows> rows, QueryText.Tenants tenants) {
    return tenants.names().stream()
        .map(rows::get)
        .filter(Objects::nonNull)
        .map(Rows::prefix)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static Counted count(List<Prefix> parts, TableReader table) {
    RowIdSet rows = new RowIdSet();
    long words = 0;
    for (Prefix part : parts) {
      for (int i = 0; i < part.size(); i++) {
        if (table.visible(part.ids()[i])) {
          rows.add(part.ids()[i]);
          words += part.words()[i];
        }
      }
    }
    return new Counted(rows, words);
  }

  /** A set is kept only if it is no larger than the lists from which it was made. */
  private synchronized void remember(QueryText.Tenants tenants, long seen, Counted counted) {
    long rows = counted.rows().size();
    if (seen == version
        && seen != TableReader.NO_VERSION
        && tenants.columnId() == columnId
        && rows >= LEAST_CACHED_ROWS
        && counted.rows().memoryBytes() <= ROW_BYTES * rows
        && ofVersion.size() < byTenant.size()) {
      ofVersion.put(tenants.names(), counted);
    }
  }

  /** Only a reader of the newest committed rows, without changes of its own, may add rows. */
  private void catchUp(TableReader table, long seen, int wantedColumnId) {
    boolean isNewer = seen != TableReader.NO_VERSION && seen > version;
    if (wantedColumnId != columnId
        || (isNewer && rowCount > 2 * table.estimatedRows() + LEAST_CACHED_ROWS)) {
      byTenant.clear();
      ofVersion.clear();
      columnId = wantedColumnId;
      version = TableReader.NO_VERSION;
      nextRowId = 1;
      rowCount = 0;
    }
    if (seen != TableReader.NO_VERSION && seen > version) {
      Map<String, Rows> added = new HashMap<>();
      nextRowId = read(table, columnId, nextRowId, _ -> true, added);
      added.forEach(this::append);
      version = seen;
      ofVersion.clear();
    }
  }

  private void append(String tenant, Rows added) {
    rowCount += added.size;
    if (byTenant.putIfAbsent(tenant, added) instanceof Rows known) {
      for (int i = 0; i < added.size; i++) {
        known.add(added.ids[i], added.words[i]);
      }
    }
  }

  /** Collects the committed rows with a text from a row id on, and returns the id behind them. */
  private long read(
      TableReader table, int column, long from, Predicate<String> wanted, Map<String, Rows> out) {
    ScanRequest request =
        ScanRequest.of(table.table().ordinalOf(column), ScanRequest.ROW_ID).from(from);
    long next = from;
    try (BatchCursor cursor = table.scan(request, new ScanStatistics())) {
      while (cursor.next() instanceof Batch batch) {
        for (int row = 0; row < batch.size(); row++) {
          long rowId = ((LongColumn) batch.column(1)).get(row);
          next = Math.max(next, rowId + 1);
          String tenant = TenantColumns.name(batch.column(0), row);
          int words = rowId > 0 && tenant != null && wanted.test(tenant) ? index.words(rowId) : -1;
          if (words >= 0) {
            out.computeIfAbsent(tenant, _ -> new Rows()).add(rowId, words);
          }
        }
      }
    }
    return next;
  }

  long memoryBytes() {
    return ROW_BYTES * rowCount;
  }
}
