package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition.Method;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.engine.report.CheckReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kills a process that changes indexed vectors, and searches for what it left. */
@Tag("long")
class VectorCrashTest {
  private static final int QUERIES = 200;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource("RPI, 1")
  void anIndexFindsItsNeighboursAfterACrash(Method method, int commits) throws IOException {
    long rows = 0;
    try (KilledProcess writer =
        KilledProcess.start(
            VectorWriter.class,
            folder.resolve("errors.txt"),
            folder.resolve("db").toString(),
            method.name())) {
      for (int i = 0; i < commits; i++) {
        rows = Long.parseLong(writer.line());
      }
      writer.kill();
    }
    VectorIndexDefinition index = VectorWriter.index(method);
    try (StorageEngine engine = DatabaseFiles.open(VectorWriter.options(folder.resolve("db")))) {
      CheckReport report = engine.check();
      assertTrue(report.clean(), () -> report.problems().toString());
      long entries = engine.derivedIndex(index.id()).entries();
      assertTrue(entries >= rows, entries + " entries, " + rows + " rows were acknowledged");
      while (!engine.derivedIndex(index.id()).state().equals("ready")) {
        ((ShardedEngine) engine).shard(0).maintainIndexes();
      }
      assertTrue(recall(engine, index) >= 0.93, () -> "recall " + recall(engine, index));
    }
  }

  @ParameterizedTest
  @CsvSource({"RPI, 60", "HNSW, 20", "IVF_PQ, 40"})
  void anIndexFindsItsNeighboursAfterACrashLaterInItsLife(Method method, int commits)
      throws IOException {
    anIndexFindsItsNeighboursAfterACrash(method, commits);
  }

  private static double recall(StorageEngine engine, VectorIndexDefinition index) {
    float[] queries = VectorWriter.VECTORS.draw(QUERIES, -1);
    double sum = 0;
    try (Transaction transaction = Tables.begin(engine)) {
      VectorReader reader = transaction.read(index);
      for (int i = 0; i < QUERIES; i++) {
        int at = i * VectorWriter.DIMENSION;
        sum += reader.recall(Arrays.copyOfRange(queries, at, at + VectorWriter.DIMENSION), 10);
      }
    }
    return sum / QUERIES;
  }
}
