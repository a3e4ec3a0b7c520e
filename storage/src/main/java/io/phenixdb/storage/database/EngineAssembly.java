package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.database.DatabaseFiles.Shard;
import io.phenixdb.storage.database.learning.EdgeLearner;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.ServerAudit;
import io.phenixdb.storage.engine.ServerHome;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.spi.DerivedIndexFactory;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.effects.EarlyRows;
import io.phenixdb.storage.log.effects.SharedPlace;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.shard.replication.Replica;
import io.phenixdb.storage.shard.replication.ReplicatedLog;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.TimestampSource;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.transaction.CommitSequencer;
import io.phenixdb.storage.transaction.TransactionIds;
import io.phenixdb.storage.transaction.TransactionSystem;
import io.phenixdb.storage.transaction.journal.JournalFolders;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one place that wires an engine together. Stateless. */
final class EngineAssembly {
  private static final Logger LOGGER = LoggerFactory.getLogger(EngineAssembly.class);

  private EngineAssembly() {}

  /**
   * An engine whose state is recovered.
   *
   * @param catalog that of the manifest
   */
  record Opened(
      @Nullable DatabaseDirectory directory,
      Shard shard,
      Manifest manifest,
      CatalogVersion catalog,
      CommitLog log,
      DatabaseState state,
      SegmentStores depot,
      @Nullable KeyFiles keyFiles,
      long replayedBytes,
      SharedPlace place,
      EarlyRows early,
      PendingAlignments agreed) {
    LiveSettings settings() {
      return shard.settings();
    }

    Encryption encryption() {
      return shard.encryption();
    }
  }

  /** Builds the transaction system and the maintenance around a recovered state. */
  static StorageDatabase start(StorageOptions options, DerivedIndexFactory factory, Opened opened) {
    if (opened.directory() != null && !options.readOnly()) {
      JournalFolders.require(
          options.operations().journal(),
          "a database with audit, change_feed or access_events on in its settings.properties");
    }
    DatabaseState state = opened.state();
    opened.depot().leaveRoomFor(state.followers()::memoryBytes);
    DatabaseDirectory directory = opened.directory();
    IndexFiles indexFiles =
        directory == null
            ? new IndexFiles(
                opened.depot().store(Tier.WARM), state.followers(), opened.manifest().indexes())
            : new IndexFiles(directory, state.followers(), opened.manifest().indexes());
    state.startFollowing(indexFiles, opened.shard().origin().isBranch());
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
            opened.catalog(),
            opened.agreed());
    JournalFeeder journal = journal(options, opened, retention);
    if (journal == null || !journal.feeding()) {
      transactions.shareValues();
    }
    if (journal != null) {
      checkpointer.follow(journal);
      transactions.record(journal.recorder());
    }
    EdgeLearner learner =
        new EdgeLearner(
            () -> state.published().catalog(),
            transactions::beginUnrecorded,
            options.clock(),
            options.operations().learning() && opened.shard().number() == 0);
    StorageDatabase database =
        new StorageDatabase(
            new StorageDatabase.Parts(
                options,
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
                    transactions.pacer(),
                    sequencer,
                    opened.log(),
                    checkpointer,
                    retention),
                journal,
                learner,
                opened.replayedBytes(),
                opened.shard(),
                factory));

    if (opened.log() instanceof ReplicatedLog log && options.shared() instanceof SharedLog shared) {
      Runnable continueAfterOthers =
          () -> {
            timestamps.startAbove(state.published().timestamp());
            transactions.objectIdsFrom(state.nextObjectId());
          };
      try {
        database.startInCluster(shared); // Otherwise it starts once its shards are open.
        shared.start(
            new Replica(
                log,
                shared,
                state,
                sequencer,
                opened.place(),
                opened.early(),
                continueAfterOthers,
                new Replica.Gifts(
                    options.directory(),
                    folder -> database.backup(folder.toString(), (done, total) -> {}),
                    opened.encryption()::handOver,
                    content -> SegmentRepair.find(content, state, opened.depot()))));
      } catch (RuntimeException | Error e) {
        database.close();
        throw e;
      }
    } else if (!options.readOnly()) {
      try {
        transactions.restorePrepared();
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
    ServerHome home = options.home();
    ServerAudit server = home == null ? null : home.audit();
    if (directory == null || (!wanted.any() && server == null)) {
      return null;
    }
    if (!JournalFolders.supported()) {
      LOGGER.warn(
          "{} records no access events: that needs a JVM with the flags that ./phenix jvmflags prints",
          directory.path());
      return null;
    }
    return JournalFeeder.open(
        opened.state(),
        opened.log(),
        () -> opened.settings().current().journal(),
        options.clock(),
        new JournalFeeder.Place(
            opened.encryption(),
            directory.path(),
            retention.folders(),
            opened.shard().number(),
            server,
            home == null
                ? ServerAudit.Source.OWN
                : new ServerAudit.Source(
                    home.database(), Objects.requireNonNull(opened.manifest().databaseId())),
            () ->
                options.shared() instanceof SharedLog shared
                    ? Long.toHexString(shared.id())
                    : Objects.requireNonNull(opened.manifest().databaseId())),
        new JournalFeeder.Start(
            opened.manifest().applied(), opened.manifest().timestamp(), opened.catalog()));
  }
}
