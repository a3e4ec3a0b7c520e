package io.phenixdb.jdbc.remote;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.WireOutput;
import org.junit.jupiter.api.Test;

class DeferredChangesTest {
  private static final WireOutput COMMIT =
      FrameProtocol.request(FrameProtocol.Operation.COMMIT, "c");

  private final DeferredChanges changes = new DeferredChanges();

  private byte[] request() {
    return changes.wrap("c", COMMIT).toByteArray();
  }

  private void answer(int status) {
    byte[] response = {(byte) status};
    changes.unwrap(response);
    assertEquals(status & FrameProtocol.ERROR, response[0]);
  }

  @Test
  void nothingIsKnownBeforeTheFirstReport() {
    assertNull(changes.autoCommit());
    assertFalse(changes.trySetAutoCommit(false));
  }

  @Test
  void changesAreSentAgainUntilTheServerConfirmsThem() {
    byte[] plain = request();
    answer(FrameProtocol.CHANGES_DONE | FrameProtocol.AUTO_COMMIT);
    assertTrue(changes.trySetAutoCommit(false));
    changes.close(7);
    byte[] refused = request();
    assertArrayEquals(refused, request());
    answer(FrameProtocol.ERROR);
    assertEquals(false, changes.autoCommit());
    assertArrayEquals(refused, request());
    answer(FrameProtocol.CHANGES_DONE | FrameProtocol.ERROR);
    assertEquals(false, changes.autoCommit());
    assertArrayEquals(plain, request());
  }
}
