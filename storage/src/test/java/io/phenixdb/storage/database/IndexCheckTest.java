package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyIndex;
import io.phenixdb.storage.index.key.KeyRuns;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.state.DatabaseState;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whether the rows of an index are those of its table. */
class IndexCheckTest {
  private static final int ROWS = 300_000;
  private static final TableDefinition TABLE =
      Tables.table(1, "t")
          .with("id!", DataType.BIGINT)
          .with("state", DataType.BIGINT)
          .with("name", DataType.VARCHAR)
          .key(0)
          .define();

  private static StorageEngine loaded(int rows) {
    StorageEngine engine = DatabaseFiles.open(StorageOptions.inMemory(), new NoDerivedIndexes());
    Tables.create(engine, TABLE);
    try (Transaction transaction = Tables.begin(engine)) {
      for (long column : new long[] {1, 2}) {
        transaction.change(
            new CatalogChange.CreateIndex(
                new IndexDefinition(
                    8 + column,
                    new QualifiedName("main", "i" + column),
                    TABLE.id(),
                    List.of((int) column),
                    false,
                    null,
                    null)));
      }
      Object[][] some =
          LongStream.range(0, rows)
              .mapToObj(id -> Tables.row(id, id % 3 == 0 ? null : id % 3, "n" + id % 2))
              .toArray(Object[][]::new);
      var unused = Tables.insert(transaction, TABLE, some);
      transaction.commit();
    }
    return engine;
  }

  /** Looking up each row by its key would look at thousands of others. */
  @Test
  @Timeout(60)
  void anIndexOverFewValuesIsCheckedInOnePass() {
    try (StorageEngine engine = loaded(ROWS)) {
      assertEquals(List.of(), engine.check().problems());
    }
  }

  @Test
  void aRowUnderAnotherKeyInTheHashTableIsAProblem() {
    try (StorageEngine engine = loaded(100)) {
      ColumnVector[] key = {Tables.keys(DataType.BIGINT, 700L).column(0)};
      index(engine, 0).add(key, 0, new KeyEncoder(), 3);
      assertOneProblem(engine);
    }
  }

  @Test
  void rowsThatAreMissingFromTheRunsAreAProblem() {
    for (int column : new int[] {1, 2}) {
      try (StorageEngine engine = loaded(100)) {
        index(engine, column).ordered().adopt(new KeyRuns(List.of(), 2));
        assertOneProblem(engine);
      }
    }
  }

  private static KeyIndex index(StorageEngine engine, int column) {
    DatabaseState state = ((ShardedEngine) engine).shard(0).state();
    return state.table(TABLE.id()).keys().find(new IndexColumns(TABLE, List.of(column))).index();
  }

  private static void assertOneProblem(StorageEngine engine) {
    List<String> problems = engine.check().problems();
    assertEquals(1, problems.size());
    assertTrue(problems.getFirst().contains("index over the columns"), problems::toString);
  }
}
