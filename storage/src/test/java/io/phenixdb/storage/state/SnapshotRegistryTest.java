package io.phenixdb.storage.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class SnapshotRegistryTest {
  @Test
  void severalPinsOfOneThreadCountUntilEachEnds() {
    SnapshotRegistry registry = new SnapshotRegistry();
    SnapshotRegistry.Pin first = registry.pin(() -> 10);
    SnapshotRegistry.Pin second = registry.pin(() -> 20);
    AtomicInteger released = new AtomicInteger();
    registry.whenUnpinned(released::incrementAndGet);
    assertEquals(2, registry.size());
    assertEquals(10, registry.oldest(99));

    registry.unpin(first);
    registry.pin(() -> 30);
    registry.unpin(first);
    registry.runDeferred();
    assertEquals(2, registry.size());
    assertEquals(20, registry.oldest(99));
    assertEquals(0, released.get());

    registry.unpin(second);
    registry.runDeferred();
    assertEquals(30, registry.oldest(99));
    assertEquals(1, released.get());
  }
}
