package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.engine.report.HeatClass;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import io.phenixdb.storage.runtime.memory.MemoryUse;
import io.phenixdb.storage.tier.MemoryObjectStore;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SegmentDraftTest {
  @Test
  void blocksThatAreKeptForTheCacheCountInTheMemoryPool() throws IOException {
    TableDefinition table = Tables.table(1, "t").with("id", DataType.BIGINT).define();
    Placement hot = new Placement(TierPlace.of(Tier.HOT), HeatClass.IDLE);
    long blockBytes = BlockCodec.memoryBytes(block(0).columns()[0]);
    SegmentStores stores =
        SegmentStores.inMemory(
            new MemoryObjectStore(), new MemoryObjectStore(), HotBudget.unlimited(), () -> 0);
    try (SegmentDraft draft = new SegmentDraft(stores, table, hot, 2 * blockBytes + 1)) {
      for (int number = 0; number < 3; number++) {
        draft.add(block(number));
      }
      assertEquals(2 * blockBytes, MemoryPool.OF_PROCESS.usedBytes(MemoryUse.SEGMENT_WRITES));
    } finally {
      stores.close();
    }
    assertEquals(0, MemoryPool.OF_PROCESS.usedBytes(MemoryUse.SEGMENT_WRITES));
  }

  private static CopiedRows block(long number) {
    long[] ids = LongStream.rangeClosed(100 * number + 1, 100 * number + 100).toArray();
    return new CopiedRows(
        ids,
        ids,
        new ColumnVector[] {new LongColumn(DataType.BIGINT, ids, null, ids.length)},
        null);
  }
}
