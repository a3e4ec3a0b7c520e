package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import java.nio.file.Path;
import java.time.Clock;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceTest {
  private static final int SEGMENT_ROWS = 1_024;
  private static final TableDefinition TABLE =
      Tables.table(1, "t").with("id!", DataType.BIGINT).key(0).define();

  @ParameterizedTest
  @CsvSource({"1024, 0, 1", "1023, 1023, 0", "1, 1024, 1"})
  void liveRowsAndReplacedVersionsEachStartACheckpointAtTheSizeOfASegment(
      int rows, int updates, int segments, @TempDir Path folder) {
    try (StorageEngine engine =
        DatabaseFiles.open(
            new StorageOptions(
                folder, true, Durability.OFF, 10, SEGMENT_ROWS, null, false, Clock.systemUTC()),
            new NoDerivedIndexes())) {
      Tables.create(engine, TABLE);
      Tables.insert(
          engine,
          TABLE,
          LongStream.range(0, rows).mapToObj(id -> Tables.row(id)).toArray(Object[][]::new));
      for (int i = 0; i < updates; i++) {
        try (Transaction transaction = Tables.begin(engine)) {
          Tables.update(transaction, TABLE, 0L, Tables.row(0L));
          transaction.commit();
        }
      }

      ((ShardedEngine) engine).shard(0).maintenance().maintainRows();

      assertEquals(segments, engine.segments().size());
    }
  }
}
