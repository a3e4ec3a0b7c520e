package io.phenixdb.storage.table;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorBlock;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.BlockTombstones;
import io.phenixdb.storage.engine.read.RemoteUse;
import io.phenixdb.storage.table.heat.BlockHeat;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.segment.SegmentTombstones;
import io.phenixdb.storage.table.segment.ZoneMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** A segment as part of a table: its blocks as units of scanning. */
final class SegmentPlace {
  private final Segment segment;
  private final long firstRowId;
  private final List<SegmentBlock> blocks = new ArrayList<>();

  SegmentPlace(Segment segment) {
    this.segment = segment;
    this.firstRowId = segment.firstRowId();
    for (int i = 0; i < segment.blockCount(); i++) {
      blocks.add(new SegmentBlock(segment, i));
    }
  }

  Segment segment() {
    return segment;
  }

  long firstRowId() {
    return firstRowId;
  }

  List<SegmentBlock> blocks() {
    return blocks;
  }

  boolean isPatched() {
    for (SegmentBlock block : blocks) {
      if (block.isPatched()) {
        return true;
      }
    }
    return false;
  }

  /** A block of a segment; compared by identity. */
  static final class SegmentBlock extends PatchedBlock implements ScanUnit {
    private final Segment segment;
    private final int block;
    private final long maxBegin;
    private final SegmentTombstones ends;

    SegmentBlock(Segment segment, int block) {
      this.segment = segment;
      this.block = block;
      this.maxBegin = segment.maxBegin(block);
      this.ends = segment.ends();
    }

    Segment segment() {
      return segment;
    }

    /** Its number in the segment. */
    int number() {
      return block;
    }

    @Override
    public int rows() {
      return segment.blockRows(block);
    }

    @Override
    public ColumnVector column(int columnId, DataType type, int rows) {
      if (isPatched(columnId)) {
        return patchedColumn(columnId, type, rows);
      }
      ColumnVector column = segment.column(block, columnId, type);
      if (rows == column.size()) {
        return column;
      }
      int[] positions = new int[rows];
      for (int i = 0; i < rows; i++) {
        positions[i] = i;
      }
      return column.gather(positions, rows);
    }

    @Override
    IntToLongFunction rowIdsByPosition() {
      if (segment.isDense(block)) {
        long first = firstRowId();
        return position -> first + position;
      }
      long[] rowIds = segment.rowIds(block);
      return position -> rowIds[position];
    }

    @Override
    ColumnVector storedValues(int columnId, DataType type, int[] positions, int count) {
      return segment.values(block, columnId, type, positions, count);
    }

    @Override
    VectorBlock storedVectors(int columnId, DataType type) {
      return segment.vectors(block, columnId);
    }

    @Override
    public IntUnaryOperator valueSizes(int columnId, DataType type) {
      return isPatched(columnId) ? patchedSizes(columnId) : segment.valueSizes(block, columnId);
    }

    @Override
    public boolean isKnownNotNull(int columnId, DataType type, int offset) {
      return (zone(columnId) instanceof ZoneMap zone && zone.nullCount() == 0)
          || (residentColumn(columnId, type) instanceof ColumnVector all && !all.isNull(offset));
    }

    @Override
    public boolean has(int columnId) {
      return segment.has(columnId) || isPatched(columnId);
    }

    @Override
    public @Nullable ColumnVector residentColumn(int columnId, DataType type) {
      return isPatched(columnId) ? null : segment.residentColumn(block, columnId, type);
    }

    @Override
    public Tier tier() {
      return segment.tier();
    }

    @Override
    public String tierName() {
      return segment.place().name();
    }

    @Override
    public long written(int offset) {
      return begin(offset);
    }

    @Override
    public void countRead(int offset, int times, int random) {
      segment.reads().lookedUp(block, offset, times, random);
    }

    @Override
    public void countMiss() {
      segment.reads().missed();
    }

    @Override
    public boolean isResident(int[] columnIds) {
      return segment.isResident(block, columnIds);
    }

    @Override
    public void fetchAhead(int[] columnIds) {
      if (segment.tier() == Tier.COLD) {
        segment.fetchAhead(List.of(block), columnIds);
      }
    }

    @Override
    public RemoteUse use() {
      return segment.tier() == Tier.COLD ? segment.use() : RemoteUse.NONE;
    }

    @Override
    public BlockHeat heat() {
      return segment.reads().heat(block);
    }

    @Override
    public void countScan() {
      segment.reads().scanned();
    }

    @Override
    public RowBlock block() {
      return this;
    }

    @Override
    public int count() {
      return rows();
    }

    @Override
    public long rowId(int row) {
      return segment.isDense(block) ? firstRowId() + row : segment.rowIds(block)[row];
    }

    @Override
    public long firstRowId() {
      return segment.firstRowId(block);
    }

    @Override
    public long lastRowId() {
      return segment.lastRowId(block);
    }

    @Override
    public LongColumn rowIds(int rows) {
      return segment.isDense(block)
          ? LongColumn.ascending(DataType.BIGINT, firstRowId(), rows)
          : new LongColumn(DataType.BIGINT, Arrays.copyOf(segment.rowIds(block), rows), null, rows);
    }

    @Override
    public long end(int row) {
      return ends.end(block, row);
    }

    @Override
    public long begin(int row) {
      return segment.minBegin(block) == maxBegin
          ? segment.minBegin(block)
          : segment.begins(block)[row];
    }

    boolean visible(int row, long snapshot) {
      return (snapshot >= maxBegin || begin(row) <= snapshot) && snapshot < end(row);
    }

    boolean mark(int row, long timestamp, long oldest) {
      return ends.mark(block, row, timestamp, oldest);
    }

    @Override
    public int visiblePrefix(long snapshot) {
      if (snapshot < segment.minBegin(block)) {
        return 0;
      }
      return snapshot >= maxBegin && ends.of(block) == null ? rows() : -1;
    }

    @Override
    public int visibleRows(long snapshot, int from, int to, int[] positions) {
      return snapshot >= maxBegin && ends.of(block) instanceof BlockTombstones tombstones
          ? tombstones.standing(snapshot, from, to, positions)
          : ScanUnit.super.visibleRows(snapshot, from, to, positions);
    }

    @Override
    public @Nullable ZoneMap zone(int columnId) {
      return isPatched(columnId) ? null : segment.zone(block, columnId);
    }

    @Override
    public long encodedBytes(int columnId) {
      return isPatched(columnId)
          ? (long) rows() * patchedBytes(columnId)
          : segment.encodedBytes(block, columnId);
    }
  }
}
