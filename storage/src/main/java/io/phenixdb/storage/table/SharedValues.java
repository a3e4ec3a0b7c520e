package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.delta.OriginColumns;
import io.phenixdb.storage.delta.StoredColumns;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.table.TableStore.Place;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The large values that new row versions of a table share with earlier ones. See
 * docs/decisions/0509-row-versions-share-large-values.md. Thread-safe.
 *
 * <ol>
 *   <li>An update that leaves a large value as it is stores the id of the version that it replaces
 *       as the value's origin ({@link OriginColumns}). The log has this id too.
 *   <li>Applying the commit replaces an origin that has an origin itself by that one, unless a
 *       checkpoint has begun between the two versions. So an origin was either live when the last
 *       checkpoint began, or is newer.
 *   <li>No rewrite drops a version that a delta chunk names as an origin. Recovery needs it too.
 *   <li>A checkpoint writes the values themselves into its segments.
 * </ol>
 */
public final class SharedValues {
  /** The mean size from which on the values of an update are shared. */
  public static final int MIN_BYTES = 2048;

  private final TableStore store;
  private volatile boolean used;

  /** The first row id that the last checkpoint left in the delta. */
  private volatile long boundary;

  SharedValues(TableStore store) {
    this.store = store;
  }

  /** Whether a commit has shared a value since the database was opened. */
  public boolean areUsed() {
    return used;
  }

  /** Notes that a checkpoint will freeze the rows below an id. No commit may be in flight. */
  public void beginFreeze(long belowRowId) {
    boundary = belowRowId;
  }

  /** A column of the first rows of a block. It is NULL in rows that were dropped meanwhile. */
  public ColumnVector column(RowBlock block, int columnId, DataType type, int rows) {
    ValueHolders holders = new ValueHolders(store, columnId);
    List<Place> places = new ArrayList<>(rows);
    int[] positions = new int[rows];
    for (int row = 0; row < rows; row++) {
      Place place = holders.find(block, row);
      positions[row] = place == null ? -1 : places.size();
      if (place != null) {
        places.add(place);
      }
    }
    ColumnVector found = read(places, columnId, type);
    return places.size() == rows ? found : found.gather(positions, rows);
  }

  /** A column of some rows of a chunk, which is that of the block. */
  public ColumnVector values(
      RowBlock block, DeltaChunk chunk, int columnId, DataType type, int[] positions, int count) {
    ValueHolders holders = new ValueHolders(store, columnId);
    if (Arrays.stream(positions, 0, count).allMatch(row -> holders.origin(block, row) == 0)) {
      return chunk.column(columnId, type, chunk.count()).gather(positions, count);
    }
    return read(
        Arrays.stream(positions, 0, count).mapToObj(row -> holders.require(block, row)).toList(),
        columnId,
        type);
  }

  private static ColumnVector read(List<Place> places, int columnId, DataType type) {
    return new ColumnSelection(new int[] {columnId}, new DataType[] {type}, null)
        .gather(
            places.stream().map(Place::block).toArray(RowBlock[]::new),
            places.stream().mapToInt(Place::offset).toArray(),
            new long[0],
            places.size())
        .column(0);
  }

  /** As {@link RowBlock#valueSizes} for a chunk, which is that of the block. For one thread. */
  public IntUnaryOperator sizes(RowBlock block, DeltaChunk chunk, int columnId, DataType type) {
    ValueHolders holders = new ValueHolders(store, columnId);
    Map<RowBlock, IntUnaryOperator> ofBlocks = new IdentityHashMap<>(4);
    return row -> {
      if (holders.origin(block, row) == 0) {
        return chunk.valueSizes(columnId, type).applyAsInt(row);
      }
      return holders.find(block, row) instanceof Place(RowBlock holder, int offset)
              && holder.has(columnId)
          ? ofBlocks
              .computeIfAbsent(holder, _ -> holder.valueSizes(columnId, type))
              .applyAsInt(offset)
          : 0;
    };
  }

  /** One column of byte strings in some rows; {@link DeferredValues} if they are large. */
  public ColumnVector deferIfLarge(LocatedRows rows, ColumnSelection column) {
    long bytes = Arrays.stream(rows.sizes(column)).asLongStream().sum();
    return bytes >= Math.max(1, (long) MIN_BYTES * rows.blocks().length)
            && areNotNull(rows, column.ids()[0], column.types()[0])
        ? new DeferredValues(rows, column).asColumn()
        : rows.read(column).column(0);
  }

  private boolean areNotNull(LocatedRows rows, int columnId, DataType type) {
    ValueHolders holders = new ValueHolders(store, columnId);
    return IntStream.range(0, rows.blocks().length)
        .mapToObj(row -> holders.require(rows.blocks()[row], rows.offsets()[row]))
        .allMatch(place -> place.block().isKnownNotNull(columnId, type, place.offset()));
  }

  /** The rows of a commit with the origins that the delta keeps. Writer only. */
  InsertedRows shortened(InsertedRows rows) {
    InsertedRows result = rows;
    for (int id : rows.columnIds()) {
      if (OriginColumns.isOrigin(id)) {
        used = true;
        result =
            result.with(
                id,
                origins -> shortened((LongColumn) origins, OriginColumns.valuesOf(id)),
                StoredColumns::encoded);
      }
    }
    return result;
  }

  private LongColumn shortened(LongColumn origins, int columnId) {
    ValueHolders holders = new ValueHolders(store, columnId);
    long[] ids = Arrays.copyOf(origins.values(), origins.size());
    for (int row = 0; row < ids.length; row++) {
      if (!origins.isNull(row)
          && ids[row] >= boundary
          && store.contents().page(ids[row]) instanceof DeltaPage page) {
        long earlier = holders.origin(page, page.offset(ids[row]));
        ids[row] = earlier == 0 ? ids[row] : earlier;
      }
    }
    return new LongColumn(origins.type(), ids, origins.nulls(), ids.length);
  }

  /** The versions that the delta rows from an id on name as origins. */
  RowIdSet origins(long fromRowId) {
    RowIdSet all = new RowIdSet();
    if (used) {
      for (ScanUnit unit : ScanUnit.deltaOf(store.contents())) {
        if (unit.firstRowId() >= fromRowId && unit.block() instanceof DeltaPage page) {
          DeltaChunk chunk = page.chunk();
          chunk.sharedColumnIds().mapToObj(chunk::origins).forEach(ids -> add(ids, all));
        }
      }
    }
    return all;
  }

  private static void add(LongColumn ids, RowIdSet all) {
    IntStream.range(0, ids.size())
        .filter(row -> !ids.isNull(row))
        .forEach(row -> all.add(ids.get(row)));
  }
}
