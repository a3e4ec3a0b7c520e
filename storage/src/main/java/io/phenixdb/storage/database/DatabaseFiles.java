package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.codec.ZstdLibrary;
import io.phenixdb.storage.database.backup.LogOwner;
import io.phenixdb.storage.delta.HotBudget;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.gpu.Gpu;
import io.phenixdb.storage.index.gpu.GpuLimits;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.MemoryCommitLog;
import io.phenixdb.storage.log.effects.EarlyRows;
import io.phenixdb.storage.log.effects.SharedPlace;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.log.manifest.SettingsFile;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.runtime.file.ReadOnlyDisk;
import io.phenixdb.storage.table.KeySpill;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.tier.encryption.PlainFileWork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Opens and creates databases. Stateless. */
public final class DatabaseFiles {

  /** Names the master keys where no setting does. */
  private static final String KEY_VARIABLE = "PHENIX_ENCRYPTION_KEY";

  private DatabaseFiles() {}

  /**
   * Opens or creates a database with the vector indexes and graphs of this module. The caller
   * closes it.
   *
   * @throws DatabaseException as {@link #open(StorageOptions, DerivedIndexFactory)}
   */
  public static StorageEngine open(StorageOptions options) {
    Path directory = options.directory();
    if (directory == null) {

      return open(options, new DerivedIndexes(accelerators(options.operations())));
    }
    SharedLog shared = options.shared();
    if (shared == null) {
      return ShardedEngine.open(openIn(directory, options, Origin.NONE));
    }
    return shared.recovery() == null
        ? openIn(directory, options, Origin.NONE)
        : Renewal.open(shared, log -> openIn(directory, options.sharedBy(log), Origin.NONE));
  }

  static StorageDatabase openIn(Path directory, StorageOptions options, Origin origin) {
    Encryption encryption = encryption(options, directory, disk(options));

    OperationOptions set =
        SettingsFile.read(disk(options), directory, options.operations(), options.serverSettings())
            .current();

    return open(options, new DerivedIndexes(accelerators(set)), directory, encryption, origin);
  }

  private static Accelerators accelerators(OperationOptions options) {
    return options.gpu()
        ? Gpu.ofThisMachine(GpuLimits.defaults()).accelerators()
        : Accelerators.NONE;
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
    if (path != null) {
      StorageDatabase database =
          open(options, factory, path, encryption(options, path, disk), Origin.NONE);
      return options.shared() == null ? ShardedEngine.open(database) : database;
    }
    return inMemory(options, factory, new MemoryImage(empty()), Origin.NONE);
  }

  /** A database in memory that starts from an image. */
  static StorageEngine inMemory(
      StorageOptions given, DerivedIndexFactory factory, MemoryImage image, Origin origin) {
    SettingsFile.Settings read =
        SettingsFile.Settings.of(given.operations(), given.serverSettings());
    StorageOptions options = given.with(read.current());
    LiveSettings settings = new LiveSettings(options, null, read, true);
    Shard first =
        new Shard(
            0,
            settings,
            Encryption.none(new LocalDisk()),
            new SnapshotRegistry(),
            ShardLogs.WHOLE,
            origin);
    return ShardedEngine.open(inMemory(options, factory, first, image));
  }

  /**
   * What an engine shares with the other shards of its database. A database without shards is its
   * own shard 0.
   *
   * @param logs how much of each shard's log is valid
   */
  record Shard(
      int number,
      LiveSettings settings,
      Encryption encryption,
      SnapshotRegistry snapshots,
      ShardLogs logs,
      Origin origin) {}

  /** An engine in memory that starts from an image. */
  static StorageDatabase inMemory(
      StorageOptions options, DerivedIndexFactory factory, Shard shard, MemoryImage image) {
    ZstdLibrary.prepare(null);
    Manifest manifest = image.manifest();
    CommitLog log = new MemoryCommitLog();
    HotBudget hot = new HotBudget(options.hotMemory().budgetBytes(), options.hotMemory().share());
    KeySpill spill = new KeySpill(hot, null);
    DatabaseState state = new DatabaseState(log, factory, hot, spill, shard.snapshots());
    SegmentStores depot =
        SegmentStores.inMemory(
            image.local(), image.cold(), hot, shard.settings()::blockCacheBytesOfShard);
    state.restore(
        image.catalog(),
        manifest.timestamp(),
        manifest.sequences(),
        EngineRecovery.openTables(
            manifest, _ -> false, shard.origin().footers(), depot, hot, spill));
    return EngineAssembly.start(
        options,
        factory,
        new EngineAssembly.Opened(
            null,
            shard,
            manifest,
            image.catalog(),
            log,
            state,
            depot,
            null,
            0,
            SharedPlace.NONE,
            EarlyRows.skipped(),
            new PendingAlignments()));
  }

  private static StorageDatabase open(
      StorageOptions options,
      DerivedIndexFactory factory,
      Path path,
      Encryption encryption,
      Origin origin) {
    Disk disk = encryption.disk();
    DatabaseDirectory directory = DatabaseDirectory.open(disk, path, options.create());
    try {
      ZstdLibrary.prepare(options.readOnly() ? null : directory.path());
      encryption.requireCurrent(path);
      Map<String, String> server = options.serverSettings();
      SettingsFile.Settings read =
          options.readOnly()
              ? SettingsFile.forReading(disk, directory.path(), options.operations(), server)
              : SettingsFile.read(disk, directory.path(), options.operations(), server);
      if (!options.readOnly()) {
        directory.markInUse();
      }
      StorageOptions wanted = options.with(read.current());
      if (options.shared() == null) {
        ShardFiles.requireNoReplicas(directory, options.readOnly());
      }
      // A node has only some shards, unless it founds a cluster with its database.
      ShardLogs logs =
          options.shared() instanceof SharedLog shared && !shared.isNew()
              ? ShardLogs.WHOLE
              : ShardLogs.recover(directory, encryption, options.readOnly());
      Manifest manifest = firstManifest(wanted, directory, encryption);
      LiveSettings settings =
          new LiveSettings(wanted, directory, read, manifest.approximateJoins());
      return EngineRecovery.recover(
          withOwnArchive(wanted, encryption, manifest),
          factory,
          directory,
          new Shard(0, settings, encryption, new SnapshotRegistry(), logs, origin),
          manifest);
    } catch (RuntimeException | Error e) {
      directory.close();
      throw e;
    }
  }

  private static StorageOptions withOwnArchive(
      StorageOptions options, Encryption encryption, Manifest manifest) {
    if (options.readOnly() || !(options.operations().logArchive() instanceof Path archive)) {
      return options;
    }
    LogOwner owner = new LogOwner(encryption.stored(), requireNonNull(manifest.databaseId()));
    return options.with(options.operations().withLogArchive(owner.claim(archive)));
  }

  private static Manifest empty() {
    return withoutRows(new DatabaseState.Published(0, CatalogVersion.empty()));
  }

  /** The first manifest of an engine that starts with a catalog. */
  static Manifest withoutRows(DatabaseState.Published start) {
    // The log of a removed group with the same number may be in the archive, and must not overlap.
    boolean mayFollowAnother = start.catalog().sharding().layout().feedStart() != 0;
    return new Manifest(
        1,
        mayFollowAnother
            ? new LogPosition(0, start.catalog().version() << Integer.SIZE)
            : LogPosition.START,
        start.timestamp(),
        1,
        start.catalog().contents(),
        List.of(),
        List.of(),
        newDatabaseId(),
        List.of(),
        true);
  }

  static String newDatabaseId() {
    return UUID.randomUUID().toString().replace("-", "");
  }

  /** The manifest of shard 0, which a new database gets now, once its encryption has begun. */
  private static Manifest firstManifest(
      StorageOptions options, DatabaseDirectory directory, Encryption encryption) {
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
      new PlainFileWork(
              encryption, directory.path(), EngineRecovery.coldFolder(options, directory), () -> {})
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
    return manifest;
  }
}
