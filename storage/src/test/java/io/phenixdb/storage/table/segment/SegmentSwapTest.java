package io.phenixdb.storage.table.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.table.PresortedKeys;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.tier.MemoryObjectStore;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Commits that are applied while the swap of delta chunks for a segment is prepared. */
final class SegmentSwapTest {
  private static final int[] COLUMNS = {9};
  private static final long[] FROZEN = LongStream.rangeClosed(1, 100).toArray();

  private static ColumnVector[] values(long[] rowIds) {
    return new ColumnVector[] {new LongColumn(DataType.BIGINT, rowIds, null, rowIds.length)};
  }

  private static void commit(TableStore store, long timestamp, EndedRows ended, long... added) {
    InsertedRows rows = new InsertedRows(added, COLUMNS, Batch.of(added.length, values(added)));
    store.apply(timestamp, new TableEffects(1, ended, List.of(rows)), PresortedKeys.NONE, 0);
  }

  private static Segment segment() throws IOException {
    try (SegmentWriter writer =
        new SegmentWriter(1, COLUMNS, new DataType[] {DataType.BIGINT}, false, null)) {
      writer.addBlock(FROZEN, new long[FROZEN.length], values(FROZEN));
      byte[] bytes = ((StoredImage.InMemory) writer.finish().image()).bytes();
      MemoryObjectStore objects = new MemoryObjectStore();
      objects.put("x", new StoredImage.InMemory(bytes));
      return new Segment(
          new Segment.Address(1, Tier.WARM, "x", bytes.length, 0),
          objects,
          new BlockCache(1 << 20));
    }
  }

  @Test
  void tombstonesAndChunksFromBeforeAndAfterThePreparationAreKept() throws IOException {
    long second = DeltaChunk.ROWS + 1;
    long third = 2 * DeltaChunk.ROWS + 1;
    TableStore store = new TableStore(1);
    commit(store, 10, EndedRows.NONE, FROZEN);
    commit(store, 20, EndedRows.of(5), second);
    Segment segment = segment();
    Runnable swap = store.prepareSwap(List.of(), second, List.of(segment));
    commit(store, 30, EndedRows.of(7, second), third);
    assertEquals(List.of(), store.segments());
    swap.run();

    assertEquals(List.of(segment), store.segments());
    assertEquals(2, segment.ends().count());
    assertEquals(20, store.end(5));
    assertEquals(30, store.end(7));
    assertEquals(30, store.end(second));
    assertTrue(store.standing(6));
    assertTrue(store.standing(third));
    assertEquals(2, store.deltaSize().rows());
  }
}
