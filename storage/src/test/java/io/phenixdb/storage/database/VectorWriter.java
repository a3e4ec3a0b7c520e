package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition.Method;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.index.vector.TestVectors;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;

/**
 * The process that {@link VectorCrashTest} kills: loads vectors, indexes them, and goes on adding
 * and removing some while background threads arrange, measure and save the index. It prints how
 * many rows are there after each commit.
 */
final class VectorWriter {
  static final int DIMENSION = 16;
  static final int LOADED = 10_000;
  static final int BATCH = 100;
  static final TestVectors VECTORS = new TestVectors(DIMENSION, 40, 6, 0.1f, 9);
  static final TableDefinition TABLE =
      Tables.table(1, "paper")
          .with("id!", DataType.INTEGER)
          .with("embedding", DataType.vector(DIMENSION, VectorElement.FLOAT32))
          .key(0)
          .define();

  private VectorWriter() {}

  static StorageOptions options(Path directory) {
    return new StorageOptions(
        directory, true, Durability.ON, 1, 4096, null, true, Clock.systemUTC());
  }

  static VectorIndexDefinition index(Method method) {
    return Tables.vectorIndex(1, method);
  }

  /** Arguments: the directory, the index method. */
  public static void main(String[] arguments) {
    KilledProcess.endWithParent();
    StorageEngine engine = DatabaseFiles.open(options(Path.of(arguments[0])));
    Tables.create(engine, TABLE);
    insert(engine, 0, LOADED);
    try (Transaction transaction = Tables.begin(engine)) {
      transaction.change(new CatalogChange.CreateVectorIndex(index(Method.valueOf(arguments[1]))));
      transaction.commit();
    }
    for (int from = LOADED; true; from += BATCH) {
      insert(engine, from, from + BATCH);
      try (Transaction transaction = Tables.begin(engine)) {
        for (int id = 0; id < BATCH / 2; id++) {
          Tables.delete(transaction, TABLE, from - LOADED + id);
        }
        transaction.commit();
      }
      System.out.println(LOADED + (from - LOADED + BATCH) / 2);
    }
  }

  private static void insert(StorageEngine engine, int from, int to) {
    float[] vectors = VECTORS.draw(to - from, from);
    Object[][] rows = new Object[to - from][];
    for (int i = 0; i < rows.length; i++) {
      rows[i] =
          Tables.row(from + i, Arrays.copyOfRange(vectors, i * DIMENSION, (i + 1) * DIMENSION));
    }
    Tables.insert(engine, TABLE, rows);
  }
}
