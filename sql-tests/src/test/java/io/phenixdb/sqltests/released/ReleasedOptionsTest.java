package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageOptions;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that sets up an engine from Java with the constructors of commit 835ff1d5. */
class ReleasedOptionsTest {
  @TempDir Path folder;

  @Test
  void optionsThatCameLaterHaveTheirDefaults() {
    OperationOptions operations =
        new OperationOptions(null, 1L << 20, 0, JournalOptions.off(), false);
    assertEquals(
        OperationOptions.defaults()
            .withCheckpointLogBytes(1L << 20)
            .withCompactionBytesPerSecond(0)
            .withLearning(false),
        operations);
    HotMemory memory = new HotMemory(1L << 24, HotMemory.Overflow.FREEZE);
    StorageOptions options =
        new StorageOptions(
            folder,
            true,
            Durability.OFF,
            10,
            1024,
            null,
            false,
            Clock.systemUTC(),
            operations,
            memory);
    assertFalse(options.readOnly());
    assertNull(options.shared());
  }
}
