package io.phenixdb.storage.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HeapRoomTest {
  private static final long MORE_THAN_THE_HEAP = 2 * Runtime.getRuntime().maxMemory();

  @Test
  @Tag("long")
  void refusesWhatTheHeapCannotTake() {
    DatabaseException refused =
        assertThrows(
            DatabaseException.class, () -> new HeapRoom(() -> 0).require(MORE_THAN_THE_HEAP));
    assertEquals(SqlState.OUT_OF_MEMORY, refused.state());
  }

  @Test
  void holdsTheRoomWhereMemoryIsShort() {
    long bytes = 1 << 20;
    HeapRoom.Reservation held = new HeapRoom(() -> 0).require(bytes);
    assertTrue(held.bytes() >= bytes);
    held.release();
    assertEquals(0, held.bytes());
    assertEquals(0, new HeapRoom(() -> Long.MAX_VALUE).require(bytes).bytes());
  }
}
