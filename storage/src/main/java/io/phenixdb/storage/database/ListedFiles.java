package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.Manifest.IndexFile;
import io.phenixdb.storage.log.manifest.Manifest.SegmentFiles;
import io.phenixdb.storage.log.manifest.Manifest.TableFiles;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.tier.ObjectStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that the manifest lists. A file that it no longer lists is deleted once no snapshot can
 * read it and no backup has to copy it.
 *
 * <p>No snapshot reads an index file. Its name is its digest, so it may be written and listed
 * again. It is therefore deleted only by {@link #replace}, which is never concurrent with writing
 * one. Thread-safe.
 */
final class ListedFiles {
  private static final Logger LOGGER = LoggerFactory.getLogger(ListedFiles.class);

  private final SegmentStores stores;
  private final SnapshotRegistry snapshots;
  private final List<Hold> holds = new ArrayList<>();
  private Set<FileName> listed;
  private List<TableFiles> listedTables;

  /** The index files that the manifest lists, and earlier ones that are not deleted yet. */
  private final Set<FileName> indexFiles = new HashSet<>();

  /** Files whose deletion has failed. Each new manifest tries again. */
  private final Set<FileName> undeleted = new HashSet<>();

  /** Files that are no longer listed, and that a snapshot may still read. */
  private final Set<FileName> awaitingReaders = ConcurrentHashMap.newKeySet();

  private record FileName(Tier tier, String name) {
    /** HOT and WARM segments are in one store, and move between the two without a new file. */
    FileName {
      tier = tier == Tier.HOT ? Tier.WARM : tier;
    }
  }

  /** Keeps the files of one manifest, but neither later files nor row versions. */
  final class Hold implements AutoCloseable {
    private final Set<FileName> files = listed;
    private final List<FileName> postponed = new ArrayList<>();

    private Hold() {}

    @Override
    public void close() {
      synchronized (ListedFiles.this) {
        holds.remove(this);
      }
      postponed.forEach(ListedFiles.this::delete);
    }
  }

  ListedFiles(SegmentStores stores, SnapshotRegistry snapshots, Manifest opened) {
    this.stores = stores;
    this.snapshots = snapshots;
    this.listed = names(opened.tables(), opened.indexes());
    this.listedTables = opened.tables();
    indexFiles.addAll(names(List.of(), opened.indexes()));
  }

  private static Set<FileName> names(List<TableFiles> tables, List<IndexFile> indexes) {
    Set<FileName> names = new HashSet<>();
    for (TableFiles table : tables) {
      for (SegmentFiles files : table.segments()) {
        names.add(new FileName(files.tier(), files.file()));
        if (files.ends() != null) {
          names.add(new FileName(Tier.WARM, files.ends()));
        }
      }
    }
    indexes.forEach(index -> names.add(new FileName(Tier.WARM, index.file())));
    return names;
  }

  /** Keeps the files that are listed now until the caller closes the hold. */
  synchronized Hold hold() {
    Hold hold = new Hold();
    holds.add(hold);
    return hold;
  }

  /** The listed files in the store of WARM or of COLD. */
  synchronized List<String> namesIn(Tier tier) {
    return listed.stream().filter(file -> file.tier() == tier).map(FileName::name).toList();
  }

  /** Tells later whether no snapshot keeps a file any more that is unlisted by now. */
  BooleanSupplier unlistedAreDeleted() {
    Set<FileName> now = Set.copyOf(awaitingReaders);
    return () -> now.stream().noneMatch(awaitingReaders::contains);
  }

  /** Takes the contents of a new manifest. */
  synchronized void replace(List<TableFiles> tables, List<IndexFile> indexes) {
    listed = names(tables, indexes);
    indexFiles.addAll(names(List.of(), indexes));
    Set<Long> remaining = tables.stream().map(TableFiles::tableId).collect(Collectors.toSet());
    for (TableFiles table : listedTables) {
      // An idle transaction may read a dropped table again, but no segment that was replaced.
      Consumer<Runnable> later =
          remaining.contains(table.tableId()) ? snapshots::whenUnread : snapshots::whenUnpinned;
      for (FileName file : names(List.of(table), List.of())) {
        if (!listed.contains(file)) {
          awaitingReaders.add(file);
          later.accept(() -> {
            delete(file);
            awaitingReaders.remove(file);
          });
        }
      }
    }
    listedTables = tables;
    indexFiles.removeIf(file ->
        !listed.contains(file)
            && holds.stream().noneMatch(hold -> hold.files.contains(file))
            && tryDelete(stores.store(file.tier()), file.name()));
    undeleted.removeIf(
        file -> listed.contains(file) || tryDelete(stores.store(file.tier()), file.name()));
  }

  /**
   * Deletes garbage, and returns whether that succeeded. A failure is no error: on Windows, a virus
   * scanner that reads the file is enough.
   */
  static boolean tryDelete(ObjectStore store, String name) {
    try {
      store.delete(name);
      return true;
    } catch (DatabaseException e) {
      LOGGER.warn("a file that is no longer needed is deleted later: {}", e.getMessage());
      return false;
    }
  }

  private void delete(FileName file) {
    if (!postpone(file) && !tryDelete(stores.store(file.tier()), file.name())) {
      synchronized (this) {
        undeleted.add(file);
      }
    }
  }

  private synchronized boolean postpone(FileName file) {
    for (Hold hold : holds) {
      if (hold.files.contains(file)) {
        hold.postponed.add(file);
        return true;
      }
    }
    return false;
  }
}
