package io.phenixdb.storage.table.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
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

  @Test
  void aLocalPinIsNotReportedToOtherNodes() {
    SnapshotRegistry snapshots = new SnapshotRegistry();
    snapshots.pinLocally(3);
    assertEquals(3, snapshots.oldest(9));
    assertEquals(9, snapshots.pinned(9).oldest());
  }

  @Test
  void aRewoundPinProtectsWhatTheExporterDid() {
    SnapshotRegistry snapshots = new SnapshotRegistry();
    AtomicBoolean released = new AtomicBoolean();
    SnapshotRegistry.Pin exporter = snapshots.pin(() -> 3);
    snapshots.whenUnpinned(() -> released.set(true));
    SnapshotRegistry.Pin importer = snapshots.pin(() -> 7);
    snapshots.rewind(importer, 3);
    snapshots.unpin(exporter);
    snapshots.runDeferred();
    assertEquals(3, snapshots.oldest(9));
    assertFalse(released.get());
    snapshots.unpin(importer);
    snapshots.runDeferred();
    assertTrue(released.get());
  }

  @Test
  void aSuspendedPinProtectsNothingUntilItResumes() {
    SnapshotRegistry registry = new SnapshotRegistry();
    SnapshotRegistry.Pin pin = registry.pin(() -> 10);
    AtomicInteger released = new AtomicInteger();
    registry.whenUnpinned(released::incrementAndGet);
    pin.suspend();
    assertEquals(99, registry.oldest(99));

    registry.resume(pin);
    pin.moveTo(20);
    registry.whenUnpinned(released::incrementAndGet);
    registry.runDeferred();
    assertEquals(20, registry.oldest(99));
    assertEquals(1, released.get());
  }
}
