package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.Manifest.IndexFile;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.tier.ImageOutput;
import io.phenixdb.storage.tier.MemoryObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An index file is named by its digest, so a rebuilt one may have the name of an earlier one. */
class ListedFilesTest {
  private final SegmentStores stores =
      SegmentStores.inMemory(
          new MemoryObjectStore(), new MemoryObjectStore(), HotBudget.unlimited(), () -> 0);
  private final SnapshotRegistry snapshots = new SnapshotRegistry();
  private final ListedFiles files =
      new ListedFiles(
          stores,
          snapshots,
          new Manifest(
              1,
              LogPosition.START,
              0,
              1,
              CatalogVersion.empty().contents(),
              List.of(),
              List.of(),
              null,
              List.of(),
              true));

  @AfterEach
  void close() {
    stores.close();
  }

  private void write(String name) throws IOException {
    try (ImageOutput out = new ImageOutput(null)) {
      out.write(new byte[] {1});
      stores.store(Tier.WARM).put(name, out.finish());
    }
  }

  private void list(String name) {
    files.replace(List.of(), List.of(new IndexFile(1, name, 1, 0)));
  }

  private void checkpoint(String name) throws IOException {
    write(name);
    list(name);
  }

  private Set<String> stored() {
    return Set.copyOf(stores.store(Tier.WARM).list());
  }

  @Test
  void aFileThatIsListedAgainOutlivesTheSnapshotsOfItsFirstListing() throws IOException {
    checkpoint("a");
    SnapshotRegistry.Pin pin = snapshots.pin(() -> 1);
    checkpoint("b");
    assertEquals(Set.of("b"), stored());
    checkpoint("a");
    snapshots.unpin(pin);
    snapshots.runDeferred();
    assertEquals(Set.of("a"), stored());
  }

  @Test
  void aBackupKeepsItsFileAndDoesNotDeleteOneThatIsAboutToBeListed() throws IOException {
    checkpoint("a");
    ListedFiles.Hold backup = files.hold();
    checkpoint("b");
    assertEquals(Set.of("a", "b"), stored());
    write("a");
    backup.close();
    list("a");
    assertEquals(Set.of("a"), stored());
  }
}
