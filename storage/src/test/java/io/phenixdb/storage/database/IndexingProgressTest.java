package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition.Method;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A commit reports the progress of its index builds. */
class IndexingProgressTest {
  private static final int ROWS = 10_000;
  private static final TableDefinition TABLE =
      Tables.table(1, "t")
          .with("id!", DataType.BIGINT)
          .with("v", DataType.vector(2, VectorElement.FLOAT32))
          .with("x", DataType.BIGINT)
          .key(0)
          .define();

  @Test
  void newIndexesTellHowManyRowsTheyHaveRead() {
    IndexDefinition index =
        new IndexDefinition(3, new QualifiedName("main", "j"), 1, List.of(2), false, null, null);
    try (StorageEngine engine = DatabaseFiles.open(StorageOptions.inMemory())) {
      Tables.create(engine, TABLE);
      Object[][] rows = new Object[ROWS][];
      for (int i = 0; i < ROWS; i++) {
        rows[i] = Tables.row((long) i, new float[] {i, 1}, (long) i);
      }
      Tables.insert(engine, TABLE, rows);
      for (CatalogChange change :
          List.of(
              new CatalogChange.CreateIndex(index),
              new CatalogChange.CreateVectorIndex(Tables.vectorIndex(1, Method.HNSW)))) {
        List<Long> told = new ArrayList<>();
        try (Transaction transaction = Tables.begin(engine)) {
          transaction.change(change);
          long timestamp =
              transaction.commit(
                  new CommitWait() {
                    @Override
                    public void await(CompletableFuture<Void> applied) {
                      applied.join();
                    }

                    @Override
                    public void indexing(long read, long total) {
                      assertEquals(ROWS, total);
                      told.add(read);
                    }
                  });
          assertTrue(timestamp > 0);
        }
        assertTrue(told.size() > 1, told::toString);
        assertEquals(told.stream().sorted().toList(), told);
        assertEquals(ROWS, told.getLast());
      }
    }
  }
}
