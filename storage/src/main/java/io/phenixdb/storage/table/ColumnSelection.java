package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.codec.InitialValue;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.table.SegmentPlace.SegmentBlock;
import io.phenixdb.storage.table.segment.CacheLookups;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The columns that a read returns, by column id or as pseudo-column of {@link ScanRequest}. Arrays
 * are not to be changed.
 *
 * @param initial what rows hold that are older than a column, in one row; null where that is NULL
 */
public record ColumnSelection(
    int[] ids, DataType[] types, @Nullable ColumnVector @Nullable [] initial) {

  private static final int SAMPLED_READS = 16;

  /** The columns with the given ordinals or pseudo-columns. */
  public static ColumnSelection of(TableDefinition table, int[] columns) {
    int[] ids = new int[columns.length];
    DataType[] types = new DataType[columns.length];
    @Nullable ColumnVector[] initial = null;
    for (int i = 0; i < columns.length; i++) {
      if (columns[i] == ScanRequest.ROW_ID) {
        ids[i] = ScanRequest.ROW_ID;
        types[i] = DataType.BIGINT;
      } else if (columns[i] == ScanRequest.TIER) {
        ids[i] = ScanRequest.TIER;
        types[i] = DataType.VARCHAR;
      } else if (RowUse.isColumn(columns[i])) {
        ids[i] = columns[i];
        types[i] = DataType.TIMESTAMP_TZ;
      } else {
        ColumnDefinition column = table.columns().get(columns[i]);
        ids[i] = column.id();
        types[i] = column.type();
        if (column.initial() != null) {
          initial = initial == null ? new @Nullable ColumnVector[columns.length] : initial;
          initial[i] = InitialValue.value(column.initial(), column.type());
        }
      }
    }
    return new ColumnSelection(ids, types, initial);
  }

  /** The value of a column in a block that is older, or null where the block says it itself. */
  private @Nullable ColumnVector older(int column, RowBlock block) {
    ColumnVector value = initial == null ? null : initial[column];
    return value == null || block.has(ids[column]) ? null : value;
  }

  /** A column of a block's first rows. */
  ColumnVector column(int column, RowBlock block, int rows) {
    ColumnVector value = older(column, block);
    return value == null
        ? block.column(ids[column], types[column], rows)
        : InitialValue.repeated(value, rows);
  }

  /** A column of some rows of a block. */
  ColumnVector values(int column, RowBlock block, int[] positions, int count) {
    ColumnVector value = older(column, block);
    return value == null
        ? block.values(ids[column], types[column], positions, count)
        : InitialValue.repeated(value, count);
  }

  /** A column of all rows of a block, or null when it would have to be read from a file first. */
  public @Nullable ColumnVector resident(int column, RowBlock block) {
    ColumnVector value = older(column, block);
    return value == null
        ? block.residentColumn(ids[column], types[column])
        : InitialValue.repeated(value, block.rows());
  }

  /** The same for several blocks. */
  @Nullable ColumnVector[] resident(int column, RowBlock[] blocks) {
    @Nullable ColumnVector[] columns = new ColumnVector[blocks.length];
    CacheLookups lookups = new CacheLookups(ids[column], blocks.length);
    for (int i = 0; i < blocks.length; i++) {
      boolean asked =
          blocks[i] instanceof SegmentBlock block
              && !block.isPatched()
              && lookups.add(i, block.segment(), block.number());
      if (!asked && blocks[i].isResident(ids)) {
        columns[i] = resident(column, blocks[i]);
      }
    }
    lookups.readInto(columns, types[column]);
    return columns;
  }

  /** Every column of a table in order of ordinals. */
  public static ColumnSelection all(TableDefinition table) {
    int[] columns = new int[table.columns().size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = i;
    }
    return of(table, columns);
  }

  /**
   * These columns of a block's first rows.
   *
   * @param rowIds the ids of the first rows, as many as are asked for
   */
  public Batch read(RowBlock block, int rows, IntFunction<LongColumn> rowIds) {
    return read(block, rows, rowIds, new ColumnVector[ids.length]);
  }

  /** As {@link #read(RowBlock, int, IntFunction)}, with the columns that are known already. */
  Batch read(
      RowBlock block, int rows, IntFunction<LongColumn> rowIds, @Nullable ColumnVector[] known) {
    ColumnVector[] columns = new ColumnVector[ids.length];
    for (int i = 0; i < columns.length; i++) {
      columns[i] =
          switch (ids[i]) {
            case ScanRequest.ROW_ID -> rowIds.apply(rows);
            case ScanRequest.TIER -> tierColumn(block.tierName(), rows);
            case ScanRequest.WRITTEN, ScanRequest.LAST_READ -> RowUse.column(ids[i], block, rows);
            default -> known[i] instanceof ColumnVector given ? given : column(i, block, rows);
          };
    }
    return Batch.of(rows, columns);
  }

  private static ColumnVector tierColumn(String tier, int rows) {
    byte[] name = tier.getBytes(StandardCharsets.UTF_8);
    BytesColumn one = new BytesColumn(DataType.VARCHAR, name, new int[] {0, name.length}, null, 1);
    return BytesColumn.coded(DataType.VARCHAR, one, new int[rows], null, rows);
  }

  /**
   * These columns of rows from any blocks, in the order given.
   *
   * @param blocks the block of each row
   * @param offsets the position of each row in its block
   */
  public Batch gather(RowBlock[] blocks, int[] offsets, long[] rowIds, int count) {
    boolean single = true;
    for (int i = 1; i < count && single; i++) {
      single = blocks[i] == blocks[0];
    }
    fetchAhead(blocks, count);
    ScatteredRows scattered =
        single && count > 0 ? null : new ScatteredRows(blocks, offsets, count);
    @Nullable ColumnVector @Nullable [] ready =
        count == 1 ? SingleRow.ofResidentColumns(this, blocks[0], offsets[0]) : null;
    ColumnVector[] columns = new ColumnVector[ids.length];
    for (int i = 0; i < columns.length; i++) {
      columns[i] =
          switch (ids[i]) {
            case ScanRequest.ROW_ID ->
                new LongColumn(DataType.BIGINT, Arrays.copyOf(rowIds, count), null, count);
            case ScanRequest.TIER -> {
              ColumnBuilder tiers = new ColumnBuilder(DataType.VARCHAR);
              for (int row = 0; row < count; row++) {
                tiers.appendString(blocks[row].tierName());
              }
              yield tiers.build();
            }
            case ScanRequest.WRITTEN, ScanRequest.LAST_READ ->
                RowUse.column(ids[i], blocks, offsets, count);
            default -> {
              ColumnVector value = ready == null ? null : ready[i];
              if (value != null) {
                yield value;
              }
              yield scattered == null
                  ? values(i, blocks[0], offsets, count)
                  : scattered.column(this, i);
            }
          };
    }
    return Batch.of(count, columns);
  }

  /**
   * Counts one read in {@value #SAMPLED_READS} for all of them, if those are in memory. Exact
   * counts are worth their time only where blocks are missing.
   */
  private boolean countSample(
      RowBlock[] blocks, int[] offsets, int count, ThreadLocalRandom random) {
    int first = random.nextInt(SAMPLED_READS);
    for (int i = first; i < count; i += SAMPLED_READS) {
      if (!blocks[i].isResident(ids)) {
        return false;
      }
    }
    for (int i = first; i < count; i += SAMPLED_READS) {
      blocks[i].countRead(offsets[i], SAMPLED_READS, random.nextInt());
    }
    return true;
  }

  /** Counts that rows are read by their ids, before they are gathered. */
  public void countReads(RowBlock[] blocks, int[] offsets, int count) {
    Set<RowBlock> missing = Set.of();
    ThreadLocalRandom random = ThreadLocalRandom.current();
    if (count >= 4 * SAMPLED_READS && countSample(blocks, offsets, count, random)) {
      return;
    }
    for (int i = 0; i < count; i++) {
      RowBlock block = blocks[i];
      block.countRead(offsets[i], 1, random.nextInt());
      boolean another = i == 0 || block != blocks[i - 1];
      if (another && !block.isResident(ids)) {
        missing = missing.isEmpty() ? Collections.newSetFromMap(new IdentityHashMap<>()) : missing;
        if (missing.add(block)) {
          block.countMiss();
        }
      }
    }
  }

  /** Asks an object store for these columns of all blocks at once. */
  void fetchAhead(RowBlock[] blocks, int count) {
    for (int i = 0; i < count; i++) {
      if (i == 0 || blocks[i] != blocks[i - 1]) {
        blocks[i].fetchAhead(ids);
      }
    }
  }

  /** Whether the types alone show that this many rows fit in a batch. */
  public boolean fitsInBatch(int rows) {
    for (int column = 0; column < ids.length; column++) {
      if (isMeasured(column)) {
        return false;
      }
    }
    return (long) rows * nominalRowBytes() <= Batch.TARGET_BYTES;
  }

  /** Whether the sizes of a column's values come from {@link #valueSizes}. */
  boolean isMeasured(int column) {
    return ids[column] >= 0 && RowSizes.isUnbounded(types[column]);
  }

  /** The size of a row without the columns that are measured. */
  int nominalRowBytes() {
    int bytes = 0;
    for (int column = 0; column < ids.length; column++) {
      bytes += isMeasured(column) ? 0 : RowSizes.nominalBytes(types[column]);
    }
    return bytes;
  }

  /** The approximate size of each value of a column in a block. */
  IntUnaryOperator valueSizes(int column, RowBlock block) {
    if (block.has(ids[column])) {
      return block.valueSizes(ids[column], types[column]);
    }
    int bytes =
        older(column, block) instanceof ColumnVector value ? (int) RowSizes.bytes(value, 0, 1) : 0;
    return _ -> bytes;
  }
}
