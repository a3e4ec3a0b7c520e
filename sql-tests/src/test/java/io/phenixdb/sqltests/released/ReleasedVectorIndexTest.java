package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Index files in version 1, from {@code released/vectors-7e9813f1.sql}. Releases 835ff1d5 and
 * 0cf23f79 wrote them with the same code. Version 2 is that of fa9bea57 and a6149935.
 */
@Tag("long")
@Tag("required")
class ReleasedVectorIndexTest {
  @TempDir Path folder;

  @Test
  void theirStructuresAreUsedAndSavedInTheCurrentVersion() throws Exception {
    Path database = ReleasedDataTest.unzipped("vectors-7e9813f1.zip", folder).resolve("database");
    for (int opening = 0; opening < 2; opening++) {
      assertEquals(4 * opening, filesInCurrentVersion(database));
      assertRestored(database);
    }
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + database);
        Statement statement = connection.createStatement();
        ResultSet nearest =
            statement.executeQuery("SELECT id FROM point ORDER BY e <+> '[50,50,50]' LIMIT 1")) {
      assertTrue(nearest.next());
      assertEquals(5000, nearest.getInt(1));
    }
  }

  /** Without background work, only a restored index is calibrated or has its graph. */
  @Test
  void theStructuresOfVersion2AreUsed() throws Exception {
    Path database = ReleasedDataTest.unzipped("plain-fa9bea57.zip", folder).resolve("database");
    try (StorageEngine engine = openWithoutBackground(database)) {
      assertEquals(
          List.of("ready", "ready"),
          ((CatalogVersion) engine.catalog())
              .vectorIndexes().values().stream()
                  .map(index -> engine.derivedIndex(index.id()).state())
                  .toList());
    }
  }

  private static StorageEngine openWithoutBackground(Path database) {
    return DatabaseFiles.open(
        new StorageOptions(
            database, false, Durability.OFF, 10, 1024, null, false, Clock.systemUTC()));
  }

  /**
   * Without background work, only a restored index has a graph, or a tree without the newest row.
   */
  private static void assertRestored(Path database) {
    try (StorageEngine engine = openWithoutBackground(database);
        Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, true)) {
      for (VectorIndexDefinition index :
          ((CatalogVersion) transaction.catalog()).vectorIndexes().values()) {
        DerivedIndexInfo info = engine.derivedIndex(index.id());
        VectorReader reader = transaction.read(index);
        assertEquals(4196, info.entries());
        if (index.method() == VectorIndexDefinition.Method.HNSW) {
          assertTrue(
              reader.nearest(new float[] {30, 40, 50}, 10, 0, null).vectorsScanned() < 400,
              index::toString);
        } else {
          assertEquals(4195, Objects.requireNonNull(info.vectors()).inStructure(), index::toString);
        }
        Random random = new Random(1);
        double recalls = 0;
        for (int i = 0; i < 50; i++) {
          recalls +=
              reader.recall(
                  new float[] {random.nextFloat(100), random.nextFloat(100), random.nextFloat(100)},
                  10);
        }
        assertTrue(recalls >= 50 * 0.95, index + ": " + recalls);
      }
    }
  }

  private static int filesInCurrentVersion(Path database) throws IOException {
    int count = 0;
    try (Stream<Path> files = Files.walk(database.resolve("indexes"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        count += Files.readString(file, StandardCharsets.ISO_8859_1).contains("vectors 3 ") ? 1 : 0;
      }
    }
    return count;
  }
}
