package io.phenixdb.server.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {
  private static final long MIB = 1 << 20;

  @Test
  void largeRequestsTakeTurnsAndSmallOnesNeverWait() {
    RequestMemory memory = new RequestMemory(128 * MIB, Duration.ZERO);
    try (RequestMemory.Share _ = memory.take(60 * MIB)) {
      assertEquals(
          SqlState.OUT_OF_MEMORY,
          assertThrows(DatabaseException.class, () -> memory.take(MIB)).state());
      memory.take(1_000).close();
    }
    try (RequestMemory.Share _ = memory.take(MIB);
        RequestMemory.Share _ = memory.take(MIB)) {
      assertThrows(DatabaseException.class, () -> memory.take(MIB));
    }
  }
}
