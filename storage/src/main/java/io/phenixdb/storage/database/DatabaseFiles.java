package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.codec.ZstdLibrary;
import io.phenixdb.storage.crypt.Encryption;
import io.phenixdb.storage.crypt.PlainFileWork;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.derived.DerivedIndexes;
import io.phenixdb.storage.effects.SharedPlace;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.file.Disk;
import io.phenixdb.storage.file.DiskFailure;
import io.phenixdb.storage.file.LocalDisk;
import io.phenixdb.storage.file.ReadOnlyDisk;
import io.phenixdb.storage.file.ScratchFiles;
import io.phenixdb.storage.gpu.Gpu;
import io.phenixdb.storage.gpu.GpuLimits;
import io.phenixdb.storage.indexing.DerivedIndexFactory;
import io.phenixdb.storage.journal.JournalFolders;
import io.phenixdb.storage.learning.EdgeLearner;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.FileCommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.MemoryCommitLog;
import io.phenixdb.storage.log.ReadOnlyLog;
import io.phenixdb.storage.manifest.DatabaseDirectory;
import io.phenixdb.storage.manifest.Manifest;
import io.phenixdb.storage.manifest.Manifest.SegmentFiles;
import io.phenixdb.storage.manifest.Manifest.TableFiles;
import io.phenixdb.storage.manifest.ManifestFile;
import io.phenixdb.storage.manifest.SettingsFile;
import io.phenixdb.storage.pgm.GraphMemory;
import io.phenixdb.storage.remote.RemotePlaces;
import io.phenixdb.storage.replication.Replica;
import io.phenixdb.storage.replication.ReplicatedLog;
import io.phenixdb.storage.state.DatabaseState;
import io.phenixdb.storage.state.IndexFollowers.SavedIndexes;
import io.phenixdb.storage.state.TimestampSource;
import io.phenixdb.storage.table.KeySpill;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.tier.ObjectStore;
import io.phenixdb.storage.transaction.CommitSequencer;
import io.phenixdb.storage.transaction.TransactionIds;
import io.phenixdb.storage.transaction.TransactionSystem;
import io.phenixdb.storage.vector.MappedVectors;
import io.phenixdb.storage.vector.VectorMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens databases: the one place that wires an engine together. Stateless. */
public final class DatabaseFiles {
  private static final Logger LOGGER = LoggerFactory.getLogger(DatabaseFiles.class);

  /** Arrays of graphs that are smaller stay on the heap. */
  private static final long GRAPH_FILE_BYTES = 1L << 20;

  /** Names the master keys where no setting does. */
  private static final String KEY_VARIABLE = "PHENIX_ENCRYPTION_KEY";

  private DatabaseFiles() {}

  /**
   * Opens or creates a database with the vector indexes and graphs of this module; the vectors of a
   * database in a directory are mapped from files there. The caller closes it.
   *
   * @throws DatabaseException as {@link #open(StorageOptions, DerivedIndexFactory)}
   */
  public static StorageEngine open(StorageOptions options) {
    Path directory = options.directory();
    if (directory == null) {
      VectorMemory vectors = withGpu(VectorMemory.HEAP, options.operations());
      return open(options, new DerivedIndexes(vectors, GraphMemory.HEAP));
    }
    SharedLog shared = options.shared();
    return shared == null || shared.recovery() == null
        ? openIn(directory, options)
        : Renewal.open(shared, log -> openIn(directory, options.sharedBy(log)));
  }

  private static StorageDatabase openIn(Path directory, StorageOptions options) {
    Encryption encryption = encryption(options, directory, disk(options));
    ScratchFiles files = scratchFiles(encryption, directory, !options.readOnly());
    OperationOptions set =
        SettingsFile.read(disk(options), directory, options.operations()).current();
    VectorMemory vectors = withGpu(new MappedVectors(files), set);
    return open(
        options,
        new DerivedIndexes(vectors, GraphMemory.in(files, GRAPH_FILE_BYTES)),
        directory,
        encryption);
  }

  private static VectorMemory withGpu(VectorMemory memory, OperationOptions options) {
    return options.gpu() ? Gpu.ofThisMachine(GpuLimits.defaults()).beside(memory) : memory;
  }

  private static Disk disk(StorageOptions options) {
    return options.readOnly() ? new ReadOnlyDisk() : new LocalDisk();
  }

  /** How a database is encrypted, or is to be; changes nothing. */
  static Encryption encryption(StorageOptions options, Path directory, Disk disk) {
    String set = SettingsFile.read(disk, directory, options.operations()).current().encryptionKey();
    boolean mayBegin = !options.readOnly();
    return set.isEmpty()
        ? Encryption.found(
            disk, directory, System.getenv().getOrDefault(KEY_VARIABLE, ""), mayBegin)
        : Encryption.of(disk, directory, set, mayBegin);
  }

  /** Where the options, the directory's settings or the environment say the master keys are. */
  public static String masterKeys(StorageOptions options, Path directory) {
    String set =
        SettingsFile.read(disk(options), directory, options.operations()).current().encryptionKey();
    return set.isEmpty() ? System.getenv().getOrDefault(KEY_VARIABLE, "") : set;
  }

  /** What is encrypted at rest leaves no plain files either: the memory takes their place. */
  private static ScratchFiles scratchFiles(
      Encryption encryption, Path directory, boolean writable) {
    return encryption.isOn()
        ? ScratchFiles.inMemory()
        : new ScratchFiles(temporaryFolder(directory, writable));
  }

  /** Where files go that need not survive the process. */
  private static Path temporaryFolder(Path directory, boolean writable) {
    return writable ? directory.resolve("tmp") : Path.of(System.getProperty("java.io.tmpdir"));
  }

  /**
   * Opens or creates a database. The caller closes it.
   *
   * @param factory makes the vector indexes and graphs
   * @throws DatabaseException 58P01, 55000, 55006, 0A000, XX001 or 58030; nothing was changed then
   */
  public static StorageEngine open(StorageOptions options, DerivedIndexFactory factory) {
    return open(options, factory, disk(options));
  }

  /**
   * Opens or creates a database on a disk of the caller's choice. The caller closes it.
   *
   * @throws DatabaseException as {@link #open(StorageOptions, DerivedIndexFactory)}
   */
  public static StorageEngine open(StorageOptions options, DerivedIndexFactory factory, Disk disk) {
    Path path = options.directory();
    if (path == null) {
      ZstdLibrary.prepare(null);
      CommitLog log = new MemoryCommitLog();
      HotBudget hot = new HotBudget(options.hotMemory().budgetBytes(), options.hotMemory().share());
      DatabaseState state = new DatabaseState(log, factory, hot, new KeySpill(hot, null));
      LiveSettings settings =
          new LiveSettings(options, null, SettingsFile.Settings.of(options.operations()));
      return start(
          options,
          factory,
          new Opened(
              null,
              settings,
              empty(),
              log,
              state,
              SegmentStores.inMemory(hot, () -> settings.current().blockCacheBytes()),
              null,
              0,
              SharedPlace.NONE,
              new PendingAlignments(),
              Encryption.none(new LocalDisk())));
    }
    return open(options, factory, path, encryption(options, path, disk));
  }

  private static StorageDatabase open(
      StorageOptions options, DerivedIndexFactory factory, Path path, Encryption encryption) {
    Disk disk = encryption.disk();
    DatabaseDirectory directory = DatabaseDirectory.open(disk, path, options.create());
    try {
      ZstdLibrary.prepare(options.readOnly() ? null : directory.path());
      encryption.requireCurrent(path);
      SettingsFile.Settings read =
          options.readOnly()
              ? SettingsFile.forReading(disk, directory.path(), options.operations())
              : SettingsFile.read(disk, directory.path(), options.operations());
      StorageOptions wanted = options.with(read.current());
      return recover(
          wanted, factory, directory, new LiveSettings(wanted, directory, read), encryption);
    } catch (RuntimeException | Error e) {
      directory.close();
      throw e;
    }
  }

  /** A database whose content is in memory. */
  private record Opened(
      @Nullable DatabaseDirectory directory,
      LiveSettings settings,
      Manifest manifest,
      CommitLog log,
      DatabaseState state,
      SegmentStores depot,
      @Nullable KeyFiles keyFiles,
      long replayedBytes,
      SharedPlace place,
      PendingAlignments agreed,
      Encryption encryption) {}

  private static Manifest empty() {
    return new Manifest(
        1,
        LogPosition.START,
        0,
        1,
        CatalogVersion.empty().contents(),
        List.of(),
        List.of(),
        newDatabaseId(),
        List.of());
  }

  private static String newDatabaseId() {
    return UUID.randomUUID().toString().replace("-", "");
  }

  private static StorageDatabase recover(
      StorageOptions options,
      DerivedIndexFactory factory,
      DatabaseDirectory directory,
      LiveSettings settings,
      Encryption encryption) {
    Path cold = options.coldDirectory();
    SharedLog shared = options.shared();
    if (shared != null && encryption.isNew() && !shared.isNew()) {
      throw ClusterParticipation.notEncrypted();
    }
    if (!options.readOnly()) {
      encryption.remember();
    }
    if (directory.manifest() == null) {
      encryption.begin(true);
    } else if (!options.readOnly() && !encryption.isComplete()) {
      // Before anything is written that needs the keys.
      new PlainFileWork(encryption, directory.path(), coldFolder(options, directory), () -> {})
          .begin();
    }
    Manifest manifest = directory.manifest();
    if (manifest == null) {
      manifest = empty();
      try {
        ManifestFile.write(directory.disk(), directory.path(), manifest);
      } catch (IOException e) {
        throw DiskFailure.of("cannot write the manifest", e);
      }
    } else if (manifest.databaseId() == null) {
      manifest = manifest.withDatabaseId(newDatabaseId());
    }
    HotBudget hotBudget =
        new HotBudget(options.hotMemory().budgetBytes(), options.hotMemory().share());
    SegmentStores depot =
        SegmentStores.in(
            directory.disk(),
            directory.path(),
            new RemotePlaces(
                directory.disk(),
                coldFolder(options, directory),
                directory.path().resolve("cache"),
                () -> settings.current().remote(),
                encryption::over),
            hotBudget,
            () -> settings.current().blockCacheBytes());
    if (shared != null && shared.recovery() instanceof NodeRecovery recovery) {
      depot.repairBy(new SegmentRepair(recovery));
    }
    // On a disk of the caller's choice there is no such folder.
    boolean writable = !options.readOnly() && Files.isDirectory(directory.path());
    CatalogVersion catalog = CatalogVersion.of(manifest.catalog());
    encryption.owners(new ObjectSchemas(() -> catalog));
    KeyFiles keyFiles = new KeyFiles(encryption, directory.path(), manifest);
    KeySpill spill =
        new KeySpill(hotBudget, scratchFiles(encryption, directory.path(), writable), keyFiles);
    Path coldFolder = coldFolder(options, directory);
    List<TableStore> stores =
        openTables(
            manifest,
            segment -> isLost(encryption, directory.path(), coldFolder, segment),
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
      DatabaseState state = new DatabaseState(log, factory, hotBudget, spill);
      encryption.owners(new ObjectSchemas(() -> state.published().catalog()));
      state.restore(catalog, manifest.timestamp(), manifest.sequences(), stores);
      PendingAlignments agreed = new PendingAlignments();
      long nextObjectId = manifest.nextObjectId();
      LogReplay replay =
          new LogReplay(
              state,
              (position, rows) -> {
                if (shared != null && rows.move() != null) {
                  state
                      .tables()
                      .forEach(store -> store.alignRowIds(rows.nextRowId(store.tableId())));
                  agreed.add(position, rows, state, Math.max(nextObjectId, state.nextObjectId()));
                }
              });
      replay.run(log, manifest.applied());
      if (!options.readOnly()) {
        deleteOrphans(manifest, depot, cold == null);
        log.sync(); // What it says of schemas is final for their keys.
        encryption.agree(state.published().catalog().schemas());
      }
      return start(
          options,
          factory,
          new Opened(
              directory,
              settings,
              manifest,
              log,
              state,
              depot,
              keyFiles,
              replay.bytes(),
              replay.place(),
              agreed,
              encryption));
    } catch (RuntimeException | Error e) {
      log.close();
      throw e;
    }
  }

  private static Path coldFolder(StorageOptions options, DatabaseDirectory directory) {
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

  private static List<TableStore> openTables(
      Manifest manifest,
      Predicate<SegmentFiles> isLost,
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
              .map(depot::open)
              .toList(),
          table.frozenBelow());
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
        local.delete(name);
      }
    }
    if (ownsCold) {
      ObjectStore cold = depot.store(Tier.COLD);
      for (String name : cold.list()) {
        if (!named.contains("COLD" + name)) {
          cold.delete(name);
        }
      }
    }
  }

  private static StorageDatabase start(
      StorageOptions options, DerivedIndexFactory factory, Opened opened) {
    DatabaseState state = opened.state();
    opened.depot().leaveRoomFor(state.followers()::memoryBytes);
    DatabaseDirectory directory = opened.directory();
    IndexFiles indexFiles =
        directory == null
            ? null
            : new IndexFiles(directory, state.followers(), opened.manifest().indexes());
    state.startFollowing(indexFiles == null ? SavedIndexes.NONE : indexFiles);
    TimestampSource timestamps = new TimestampSource(options.clock());
    timestamps.startAbove(state.published().timestamp());
    CommitSequencer sequencer =
        new CommitSequencer(state, opened.log(), timestamps, opened.encryption().schemas());
    TransactionSystem transactions =
        new TransactionSystem(
            state,
            sequencer,
            factory,
            new TransactionIds(options.clock(), ThreadLocalRandom.current().nextInt()),
            options.durability(),
            Math.max(opened.manifest().nextObjectId(), state.nextObjectId()));
    LogRetention retention =
        new LogRetention(
            directory == null ? new LocalDisk() : directory.disk(),
            opened.log(),
            directory == null ? null : directory.path().resolve("wal"),
            options.operations().logArchive());
    Checkpointer checkpointer =
        new Checkpointer(
            directory,
            state,
            sequencer,
            transactions,
            opened.log(),
            opened.depot(),
            indexFiles,
            retention,
            options.segmentRows(),
            opened.manifest(),
            opened.agreed());
    JournalFeeder journal = journal(options, opened, retention);
    if (journal != null) {
      checkpointer.follow(journal);
      transactions.record(journal.recorder());
    }
    EdgeLearner learner = null;
    if (options.operations().learning()) {
      learner =
          new EdgeLearner(
              () -> state.published().catalog(), transactions::beginUnrecorded, options.clock());
      transactions.learn(learner.reads());
    }
    StorageDatabase database =
        new StorageDatabase(
            new StorageDatabase.Parts(
                options,
                opened.settings(),
                directory,
                opened.log(),
                state,
                sequencer,
                transactions,
                opened.depot(),
                opened.keyFiles(),
                checkpointer,
                new OnlineBackup(
                    options,
                    opened.settings(),
                    opened.depot().places(),
                    directory,
                    opened.encryption(),
                    state,
                    sequencer,
                    opened.log(),
                    checkpointer,
                    retention),
                journal,
                learner,
                opened.replayedBytes(),
                opened.encryption()));
    database.start();
    if (opened.log() instanceof ReplicatedLog log && options.shared() instanceof SharedLog shared) {
      Runnable continueAfterOthers =
          () -> {
            timestamps.startAbove(state.published().timestamp());
            transactions.objectIdsFrom(state.nextObjectId());
          };
      try {
        shared.start(
            new Replica(
                log,
                shared,
                state,
                sequencer,
                opened.place(),
                continueAfterOthers,
                new Replica.Gifts(
                    folder -> database.backup(folder.toString(), (done, total) -> {}),
                    opened.encryption()::handOver,
                    content -> SegmentRepair.find(content, state, opened.depot()))));
      } catch (RuntimeException | Error e) {
        database.close();
        throw e;
      }
    }
    return database;
  }

  /** The journal that the options ask for; null, said once, where this JVM cannot open it. */
  private static @Nullable JournalFeeder journal(
      StorageOptions options, Opened opened, LogRetention retention) {
    DatabaseDirectory directory = opened.directory();
    JournalOptions wanted = options.operations().journal();
    if (directory == null || !wanted.any()) {
      return null;
    }
    if (!JournalFolders.supported()) {
      LOGGER.warn(
          "{} keeps no journal: it needs a JVM with the flags that ./phenix jvmflags prints",
          directory.path());
      return null;
    }
    return JournalFeeder.open(
        opened.state(),
        opened.log(),
        () -> opened.settings().current().journal(),
        options.clock(),
        new JournalFeeder.Place(opened.encryption(), directory.path(), retention.folders()),
        new JournalFeeder.Start(
            opened.manifest().applied(),
            opened.manifest().timestamp(),
            CatalogVersion.of(opened.manifest().catalog())));
  }
}
