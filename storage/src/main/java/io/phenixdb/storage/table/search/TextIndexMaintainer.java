package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.RowComparison;
import io.phenixdb.storage.engine.spi.RowFeed;
import io.phenixdb.storage.engine.spi.RowPredicate;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.text.analysis.TextOptions;
import io.phenixdb.storage.index.text.postings.TextIndex;
import io.phenixdb.storage.index.text.postings.TextIndexFile;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.apache.lucene.util.Version;
import org.jspecify.annotations.Nullable;

/** A full-text index that follows some columns of a table. Thread-safe as the index is. */
final class TextIndexMaintainer implements DerivedIndex {
  private static final int MAX_KIND_BYTES = 1 << 16;

  private final long tableId;
  private final @Nullable RowPredicate predicate;
  private final List<Integer> columns;
  private final GraphMemory memory;
  private final TextIndex index;
  private final TenantTexts tenants;

  /** What must be the same for saved posting lists to fit: another Lucene may find other words. */
  private final byte[] kind;

  /** Behind the last row that was given to it. */
  private volatile long nextRowId;

  private boolean loading;

  private final LongAdder upkeepNanos = new LongAdder();

  TextIndexMaintainer(TextIndexDefinition definition, GraphMemory memory) {
    this.tableId = definition.tableId();
    this.columns = definition.columns();
    this.predicate = RowPredicate.of(definition.predicate());
    this.memory = memory;
    this.index = new TextIndex(definition.analyzer(), memory);
    this.tenants = new TenantTexts(index);
    String words =
        definition.options() instanceof TextOptions options
            ? (options.keepsMarkup() ? "words 8 " : "words 7 ") + digest(options)
            : "words 3";
    this.kind =
        (words + " " + index.analyzer().language() + " " + columns + " " + Version.LATEST)
            .getBytes(StandardCharsets.UTF_8);
  }

  /** A list of stop words may be longer than a description. */
  private static String digest(TextOptions options) {
    return Integer.toHexString(options.keepingMarkup(true).written().toString().hashCode());
  }

  /** The index. */
  TextIndex index() {
    return index;
  }

  TenantTexts tenants() {
    return tenants;
  }

  @Override
  public Set<Long> tableIds() {
    return Set.of(tableId);
  }

  @Override
  public @Nullable RowPredicate predicate() {
    return predicate;
  }

  @Override
  public boolean reads(long readTableId, int column) {
    return readTableId == tableId && columns.contains(column);
  }

  /** Parts are merged meanwhile, because each has a dictionary in the heap. */
  @Override
  public void load(Runnable rows) {
    loading = true;
    rows.run();
    loading = false;
  }

  @Override
  public void rowsCommitted(long changedTableId, long[] rowIds, Batch rows) {
    if (changedTableId == tableId) {
      long start = System.nanoTime();
      for (int row = 0; row < rows.size(); row++) {
        index.add(rowIds[row], texts(rows, columns, row));
        nextRowId = Math.max(nextRowId, rowIds[row] + 1);
      }
      if (loading) {
        index.maintain();
      }
      upkeepNanos.add(System.nanoTime() - start);
    }
  }

  /** The values of some columns in a row. */
  static @Nullable String[] texts(Batch rows, List<Integer> columns, int row) {
    @Nullable String[] texts = new String[columns.size()];
    for (int i = 0; i < texts.length; i++) {
      BytesColumn column = (BytesColumn) rows.column(columns.get(i));
      texts[i] = column.isNull(row) ? null : column.string(row);
    }
    return texts;
  }

  @Override
  public void rowsPurged(long changedTableId, long[] rowIds, int count) {
    if (changedTableId == tableId) {
      for (int i = 0; i < count; i++) {
        index.remove(rowIds[i]);
      }
    }
  }

  @Override
  public void maintain() {
    long start = System.nanoTime();
    index.maintain();
    upkeepNanos.add(System.nanoTime() - start);
  }

  @Override
  public long unsavedChanges() {
    return index.changes();
  }

  @Override
  public void save(StructureWriter out) throws IOException {
    out.writeInt(kind.length);
    out.writeBytes(kind, kind.length);
    // The limit comes first: what is written after it holds at least the rows before it.
    out.writeLong(nextRowId);
    TextIndexFile.write(index, out);
  }

  @Override
  public void restore(StructureReader saved, RowFeed rows) {
    byte[] savedKind = new byte[saved.readInt(0, MAX_KIND_BYTES)];
    saved.readBytes(savedKind, savedKind.length);
    if (!Arrays.equals(kind, savedKind)) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "its file was written with another analysis of words");
    }
    long limit = saved.readLong();
    RowIdSet standing = rows.standing(tableId, limit);
    if (TextIndexFile.read(index, saved, memory, standing) != standing.size()) {
      throw saved.damaged("it lacks rows of the table");
    }
    nextRowId = limit;
    rows.from(tableId, limit);
  }

  @Override
  public RowComparison comparison() {
    return new TextComparison(index, columns);
  }

  @Override
  public long memoryBytes() {
    return index.memoryBytes() + tenants.memoryBytes();
  }

  @Override
  public DerivedIndexInfo info() {
    return new DerivedIndexInfo(
        index.size(), index.memoryBytes(), "ready", null, null, upkeepNanos.sum());
  }

  @Override
  public void close() {}
}
