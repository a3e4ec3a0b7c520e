package io.phenixdb.torture.races;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.key.HashIndex;
import io.phenixdb.storage.index.key.KeyEncoder;
import java.util.List;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;

/**
 * One writer, which also replaces shards, and readers of a hash index with its chains of versions.
 */
@Param(name = "key", gen = IntGen.class, conf = "1:5")
public class KeyIndexRace {
  private final HashIndex index = new HashIndex(List.of(DataType.BIGINT));
  private long nextRowId = 1;

  private static ColumnVector[] key(long key) {
    return new ColumnVector[] {new LongColumn(DataType.BIGINT, new long[] {key}, null, 1)};
  }

  @Operation(nonParallelGroup = "writer", params = "key")
  public long add(int key) {
    long rowId = nextRowId++;
    index.add(key(key), 0, new KeyEncoder(), rowId);
    return rowId;
  }

  @Operation(params = "key")
  public long findNewest(int key) {
    return index.find(key(key), 0, new KeyEncoder(), rowId -> true);
  }

  /** As an old snapshot does it. */
  @Operation(params = "key")
  public long findFirst(int key) {
    return index.find(key(key), 0, new KeyEncoder(), rowId -> rowId <= 2);
  }
}
