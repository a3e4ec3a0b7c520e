package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ObjectSchemas;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.database.DatabaseFiles.Shard;
import io.phenixdb.storage.database.backup.LogOwner;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.FileCommitLog;
import io.phenixdb.storage.log.ReadOnlyLog;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.Manifest.SegmentFiles;
import io.phenixdb.storage.log.manifest.Manifest.TableFiles;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.shard.replication.ReplicatedLog;
import io.phenixdb.storage.table.KeySpill;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.segment.SegmentFooters;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.tier.ObjectStore;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.tier.remote.RemotePlaces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Recovers the state of one engine from its directory. Stateless. */
final class EngineRecovery {
  private EngineRecovery() {}

  /** Opens the engine of a directory: its manifest, and then its log. */
  static StorageDatabase recover(
      StorageOptions options,
      DerivedIndexFactory factory,
      DatabaseDirectory directory,
      Shard shard,
      Manifest manifest) {
    SharedLog shared = options.shared();
    LiveSettings settings = shard.settings();
    Encryption encryption = shard.encryption();
    // A manifest of an early release has no id, and gets a new one at each opening until it is
    // written.
    if (shared == null
        && directory.manifest() instanceof Manifest stored
        && stored.databaseId() instanceof String id) {
      new LogOwner(encryption.stored(), id).requireOwn(directory.path().resolve("wal"));
    }
    HotBudget hotBudget =
        new HotBudget(options.hotMemory().budgetBytes(), options.hotMemory().share());
    SegmentStores depot =
        SegmentStores.in(
            directory,
            new RemotePlaces(
                directory.disk(),
                coldFolder(options, directory),
                directory.path().resolve("cache"),
                () -> settings.current().remote(),
                encryption::over),
            hotBudget,
            settings::blockCacheBytesOfShard);
    if (shared != null && shared.recovery() instanceof NodeRecovery recovery) {
      depot.repairBy(new SegmentRepair(recovery));
    }
    // On a disk of the caller's choice there is no such folder.
    boolean writable = !options.readOnly() && Files.isDirectory(directory.path());
    CatalogVersion catalog = CatalogVersion.of(manifest.catalog());
    boolean ownsKeys = shard.number() == 0;
    if (ownsKeys) {
      encryption.owners(new ObjectSchemas(() -> catalog));
    }
    KeyFiles keyFiles =
        new KeyFiles(
            encryption,
            directory.path(),
            new KeyMappings(directory.mappings(), shard.snapshots()),
            manifest);
    ScratchFiles scratch = scratchFiles(encryption, directory, writable);
    KeySpill spill = new KeySpill(hotBudget, scratch, keyFiles);
    DerivedIndexFactory indexes = factory.spillingTo(scratch);
    Path coldFolder = coldFolder(options, directory);
    // These may lie outside the directory, beside files of others.
    directory.disk().makePrivate(coldFolder.resolve("tables"));
    catalog
        .tiers()
        .forEach(tier -> directory.disk().makePrivate(coldFolder.resolve(tier.place().prefix())));
    List<TableStore> stores =
        openTables(
            manifest,
            segment -> isLost(encryption, directory.path(), coldFolder, segment),
            shard.origin().footers(),
            depot,
            hotBudget,
            spill);
    CommitLog files =
        FileCommitLog.open(
            directory.disk(),
            directory.path().resolve("wal"),
            shared == null ? options.durability() : Durability.OFF, // It is safe in the shared one.
            options.groupMillis(),
            manifest.applied());
    CommitLog log = encryption.log(options.readOnly() ? new ReadOnlyLog(files) : files);
    if (shared != null) {
      log = new ReplicatedLog(log, shared, encryption.shared());
    }
    try {
      DatabaseState state = new DatabaseState(log, indexes, hotBudget, spill, shard.snapshots());
      if (ownsKeys) {
        encryption.owners(new ObjectSchemas(() -> state.published().catalog()));
      }
      state.restore(catalog, manifest.timestamp(), manifest.sequences(), stores);
      PendingAlignments agreed = new PendingAlignments();
      long nextObjectId = manifest.nextObjectId();
      LogReplay replay =
          new LogReplay(
              state,
              (position, rows) -> {
                // Other nodes may have frozen the ids below, and would drop a new row among them.
                state.tables().forEach(store -> store.alignRowIds(rows.nextRowId(store.tableId())));
                if (shared != null && rows.move() != null) {
                  agreed.add(position, rows, state, nextObjectId);
                }
              });
      replay.run(log, manifest.applied(), shard.logs().lastIndex(shard.number()));
      if (!options.readOnly()) {
        deleteOrphans(manifest, depot, options.coldDirectory() == null);
        new LogOwner(encryption.stored(), requireNonNull(manifest.databaseId()))
            .mark(directory.path().resolve("wal"));
        log.sync(); // What it says of schemas is final for their keys.
        if (ownsKeys) {
          encryption.agree(state.published().catalog().schemas());
        }
      }
      return EngineAssembly.start(
          options,
          indexes,
          new EngineAssembly.Opened(
              directory,
              shard,
              manifest,
              catalog,
              log,
              state,
              depot,
              keyFiles,
              replay.bytes(),
              replay.place(),
              replay.early(),
              agreed));
    } catch (RuntimeException | Error e) {
      log.close();
      throw e;
    }
  }

  static Path coldFolder(StorageOptions options, DatabaseDirectory directory) {
    Path cold = options.coldDirectory();
    return cold == null ? directory.path().resolve("cold") : cold;
  }

  /** Whether a segment is of a schema that was dropped after this directory was copied. */
  private static boolean isLost(
      Encryption encryption, Path directory, Path cold, SegmentFiles segment) {
    Path folder = segment.tier() == Tier.COLD ? cold : directory;
    return encryption.hasLost()
        && RemotePlaces.localNames(segment.file()).stream()
            .anyMatch(name -> encryption.lostSchema(folder.resolve(name)) != null);
  }

  /** The tables of a manifest, with their segments. */
  static List<TableStore> openTables(
      Manifest manifest,
      Predicate<SegmentFiles> isLost,
      SegmentFooters known,
      SegmentStores depot,
      HotBudget hotBudget,
      KeySpill spill) {
    List<TableStore> stores = new ArrayList<>();
    long lastSegmentId = 0;
    for (TableFiles table : manifest.tables()) {
      TableStore store = new TableStore(table.tableId(), hotBudget, spill);
      store.restore(
          table.segments().stream()
              .filter(segment -> !isLost.test(segment))
              .map(segment -> depot.open(segment, known))
              .toList(),
          table.frozenBelow(),
          manifest.timestamp());
      if (table.pendingColumns() != null) {
        table.pendingColumns().forEach(store.columns()::keep);
      }
      stores.add(store);
      for (SegmentFiles segment : table.segments()) {
        lastSegmentId = Math.max(lastSegmentId, segment.id());
      }
    }
    depot.segmentIdsFrom(lastSegmentId + 1);
    return stores;
  }

  /** Deletes what a crash has left between writing segments and writing the manifest. */
  private static void deleteOrphans(Manifest manifest, SegmentStores depot, boolean ownsCold) {
    Set<String> named = new HashSet<>();
    for (TableFiles table : manifest.tables()) {
      for (SegmentFiles segment : table.segments()) {
        named.add(segment.tier() + segment.file());
        if (segment.ends() != null) {
          named.add(segment.ends());
        }
      }
    }
    manifest.indexes().forEach(index -> named.add(index.file()));
    ObjectStore local = depot.store(Tier.WARM);
    for (String name : local.list()) {
      boolean ours = name.startsWith("tables/") || name.startsWith(IndexFiles.FOLDER + "/");
      boolean kept =
          named.contains("HOT" + name) || named.contains("WARM" + name) || named.contains(name);
      if (ours && !kept) {
        ListedFiles.tryDelete(local, name);
      }
    }
    if (ownsCold) {
      ObjectStore cold = depot.store(Tier.COLD);
      for (String name : cold.list()) {
        if (!named.contains("COLD" + name)) {
          ListedFiles.tryDelete(cold, name);
        }
      }
    }
  }

  /** What is encrypted at rest leaves no plain files either: the memory takes their place. */
  private static ScratchFiles scratchFiles(
      Encryption encryption, DatabaseDirectory directory, boolean writable) {
    return encryption.isOn()
        ? ScratchFiles.inMemory()
        : new ScratchFiles(temporaryFolder(directory.path(), writable), directory.mappings());
  }

  /** Where files go that need not survive the process. */
  private static Path temporaryFolder(Path directory, boolean writable) {
    return writable ? directory.resolve("tmp") : Path.of(System.getProperty("java.io.tmpdir"));
  }
}
