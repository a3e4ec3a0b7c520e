package io.phenixdb.storage.database;

import io.phenixdb.storage.index.key.MappedRun;
import io.phenixdb.storage.runtime.file.FileMapping;
import io.phenixdb.storage.runtime.file.OpenMappings;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The mapped key files of an engine. Each mapping belongs to one index. Thread-safe. */
final class KeyMappings {
  private final OpenMappings owner;
  private final SnapshotRegistry snapshots;
  private final Set<Mapped> mapped = ConcurrentHashMap.newKeySet();

  private record Mapped(String file, FileMapping mapping, MappedRun run, StoredIndex index) {
    boolean isUnused() {
      // An index that is still being built may not have taken the run yet.
      return index.isDropped()
          || (index.wasAdopted() && !index.index().ordered().files().all().contains(run));
    }
  }

  KeyMappings(OpenMappings owner, SnapshotRegistry snapshots) {
    this.owner = owner;
    this.snapshots = snapshots;
  }

  /** Takes ownership of the mapping of a run of an index. */
  void add(String file, FileMapping mapping, MappedRun run, StoredIndex index) {
    var unused = owner.add(mapping);
    mapped.add(new Mapped(file, mapping, run, index));
  }

  boolean isMapped(String file) {
    return mapped.stream().anyMatch(each -> each.file().equals(file));
  }

  /**
   * Unmaps the runs that were merged or dropped, once no snapshot can read them.
   *
   * @param afterwards runs after each of them
   */
  void releaseUnused(Runnable afterwards) {
    for (Mapped each : mapped) {
      if (each.isUnused()) {
        snapshots.whenUnread(() -> {
          if (each.isUnused() && mapped.remove(each)) {
            owner.release(each.mapping());
            afterwards.run();
          }
        });
      }
    }
  }
}
