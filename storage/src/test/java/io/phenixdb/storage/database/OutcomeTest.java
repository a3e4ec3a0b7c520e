package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What became of a transaction. */
class OutcomeTest {
  @TempDir private Path folder;
  private final MovingClock clock = new MovingClock();

  private StorageEngine open() {
    return DatabaseFiles.open(
        new StorageOptions(folder, true, Durability.OFF, 10, 1024, null, false, clock));
  }

  @Test
  void aCommitAfterTheClockWasSetBackIsForgottenButNeverDenied() {
    long id;
    try (StorageEngine engine = open();
        Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
      id = transaction.name();
      clock.advance(Duration.ofHours(-1));
      transaction.change(new CatalogChange.CreateSchema("s"));
      transaction.commit();
    }
    try (StorageEngine engine = open()) {
      assertNull(engine.outcome(id));
    }
  }
}
