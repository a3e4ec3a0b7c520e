package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.engine.report.EncryptionState;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.encryption.Sealing.Piece;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The encryption at rest of a database or a backup, which may be off. Everything that reads or
 * writes its files goes through {@link #disk}; for a plain one that is the disk itself.
 * Thread-safe.
 */
public final class Encryption {
  private static final Logger LOGGER = LoggerFactory.getLogger(Encryption.class);
  private static final byte[] NOTHING = new byte[0];

  private final Disk stored;
  private final Disk disk;
  private final @Nullable FolderKeys keys;
  private final @Nullable VaultToken token;

  /** Null unless this is {@link #forReplicas}. */
  private final @Nullable DataKeys replicaKeys;

  /** What seals pieces of files that others write. */
  private final @Nullable LogCipher logSealing;

  private final @Nullable PieceCipher journalSealing;

  Encryption(Disk stored, @Nullable FolderKeys keys) {
    this(stored, keys, null);
  }

  private Encryption(Disk stored, @Nullable FolderKeys keys, @Nullable DataKeys replicaKeys) {
    this.replicaKeys = replicaKeys;
    this.stored = stored;
    this.disk =
        keys == null
            ? stored
            : new EncryptedDisk(
                stored, data(keys), -1, new PendingRewrites(() -> keys.file().complete()));
    this.keys = keys;
    this.token = keys == null ? null : MasterKeySources.token(keys.location());
    this.logSealing = keys == null ? null : new LogCipher(data(keys));
    this.journalSealing = keys == null ? null : new PieceCipher(keys.data(), "phenixdb journal");
  }

  private DataKeys data(FolderKeys of) {
    return replicaKeys == null ? of.data() : replicaKeys;
  }

  /**
   * The encryption of a node's replicas from shard 1 on, which are stored in a given folder. They
   * write with the key of the database alone: each node has its own keys for schemas, and the log
   * of shard 0 destroys them in no fixed order with the logs of other shards.
   */
  public Encryption forReplicas(Path folder) {
    return keys == null ? this : new Encryption(stored, keys, keys.data().sharedIn(folder));
  }

  /** The same keys for files on another disk. */
  public Encryption on(Disk other) {
    return new Encryption(other, keys, replicaKeys);
  }

  /** That of a plain database. */
  public static Encryption none(Disk disk) {
    return new Encryption(disk, null);
  }

  /**
   * The encryption of a folder; changes nothing.
   *
   * @param location where the master keys are; empty for where they were when they were last used
   * @param mayBegin whether a plain or new database is to be encrypted from now on when there are
   *     master keys: {@link #begin} starts that
   * @throws DatabaseException 55000 when the master key is missing or another one, 58P01 when there
   *     is no key file, 22023 when it has no keys, XX001 when the wrapped keys are damaged
   */
  public static Encryption of(Disk disk, Path folder, String location, boolean mayBegin) {
    if (EncryptionFile.exists(disk, folder)) {
      EncryptionFile file = EncryptionFile.read(disk, folder);
      return new Encryption(disk, opened(disk, folder, file, location));
    }
    if (location.isEmpty() || !mayBegin) {
      return none(disk);
    }
    return new Encryption(disk, FolderKeys.create(disk, folder, MasterKeySources.open(location)));
  }

  /**
   * The same without a given location of the master keys. It tries their last location, and then a
   * fallback.
   *
   * @param other may be empty
   * @throws DatabaseException as {@link #of}
   */
  public static Encryption found(Disk disk, Path folder, String other, boolean mayBegin) {
    if (EncryptionFile.exists(disk, folder)) {
      try {
        return of(disk, folder, "", mayBegin);
      } catch (DatabaseException e) {
        if (other.isEmpty()) {
          throw e;
        }
      }
    }
    return of(disk, folder, other, mayBegin);
  }

  private static FolderKeys opened(Disk disk, Path folder, EncryptionFile file, String location) {
    try {
      MasterKeys masterKeys =
          MasterKeySources.open(location.isEmpty() ? file.masterKeys() : location);
      return FolderKeys.open(disk, folder, file, masterKeys);
    } catch (DatabaseException e) {
      throw new DatabaseException(
          e.state(),
          folder
              + " is encrypted with master key "
              + file.keys().getLast().masterKey()
              + " and cannot be opened: "
              + e.getMessage(),
          e);
    }
  }

  /** Whether anything is encrypted. */
  public boolean isOn() {
    return keys != null;
  }

  /** The disk through which files are read and written as they were meant. */
  public Disk disk() {
    return disk;
  }

  /** The disk below, on which they are as they are stored. */
  public Disk stored() {
    return stored;
  }

  /** Another disk, on which files are encrypted as they are here. */
  public Disk over(Disk other) {
    return keys == null ? other : new EncryptedDisk(other, data(keys));
  }

  /** A store in the network, in which objects are encrypted as files are here. */
  public RemoteStore over(RemoteStore store) {
    return keys == null ? store : new EncryptedStore(store, keys.data(), stored);
  }

  /**
   * Fails if the database was encrypted since this object was created. Called once access is
   * exclusive.
   *
   * @throws DatabaseException 55006
   */
  public void requireCurrent(Path folder) {
    if ((keys == null || keys.isNew()) && EncryptionFile.exists(stored, folder)) {
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE,
          "another process has just encrypted the database in " + folder + "; open it again");
    }
  }

  /** Records the current location of the master keys, for the next opening. */
  public void remember() {
    if (keys != null && !keys.isNew() && !keys.file().masterKeys().equals(keys.location())) {
      keys.replace(was -> was.at(keys.location()));
    }
  }

  /**
   * Writes the wrapped keys of a database that is encrypted from now on, before anything else.
   *
   * @param empty whether it has no files from before
   */
  public void begin(boolean empty) {
    if (keys != null && keys.isNew()) {
      keys.begin(empty);
    }
  }

  /** Notes whether everything is encrypted, and with the right keys. */
  void complete(boolean isComplete) {
    if (keys != null && keys.file().complete() != isComplete) {
      keys.replace(was -> was.complete(isComplete));
    }
  }

  /** Whether everything is encrypted that can be; true for what is not to be. */
  public boolean isComplete() {
    return keys == null || keys.file().complete();
  }

  /**
   * Gives a backup the wrapped keys, so that it needs nothing but the master key.
   *
   * @param other the disk that it is on, as it is stored
   * @param begun whether there is something in the folder already
   * @throws DatabaseException 55000 when that is not encrypted
   */
  public void give(Disk other, Path folder, boolean begun) {
    if (keys == null) {
      return;
    }
    if (begun && !EncryptionFile.exists(other, folder)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          folder
              + " holds a backup from before the database was encrypted; choose another folder, and"
              + " delete that one when it is no longer needed");
    }
    try {
      other.createFolders(folder);
      keys.file().write(other, folder);
    } catch (IOException e) {
      throw DiskFailure.of("cannot write " + folder.resolve(EncryptionFile.NAME), e);
    }
  }

  /** The log of the database: payloads are sealed on their way into this one. */
  public CommitLog log(CommitLog log) {
    return logSealing == null ? log : new EncryptedLog(log, logSealing);
  }

  /** What seals the log that machines share; null for a plain database. */
  public @Nullable SharedLogCipher shared() {
    return keys == null ? null : new SharedLogCipher(keys.data());
  }

  /** What another machine needs besides a backup, for {@link KeyHandover#take}. */
  public byte[] handOver() {
    return keys == null ? NOTHING : KeyHandover.give(keys);
  }

  /** Whether a plain or new database is about to be encrypted. */
  public boolean isNew() {
    return keys != null && keys.isNew();
  }

  /** A record of the log as it was made. */
  public LogRecord open(LogRecord content) {
    if (logSealing != null) {
      return logSealing.open(content);
    }
    assert !content.sealed() : "a sealed record in the log of a plain database";
    return content;
  }

  /** An entry of the journal as it is stored. */
  public byte[] sealEntry(byte[] entry) {
    return keys == null || journalSealing == null
        ? entry
        : journalSealing.seal(keys.data().shared(), Piece.of(entry), NOTHING);
  }

  /** An entry of the journal as it was made; null when it is not what was sealed. */
  public byte @Nullable [] openEntry(byte[] sealed) {
    return journalSealing == null ? null : journalSealing.open(sealed, NOTHING);
  }

  /**
   * Wraps the data keys with the newest master key. What they have encrypted stays as it is.
   *
   * @throws DatabaseException 55000 when the database is not encrypted, or that is the master key
   *     in use
   */
  public void rotate() {
    if (keys == null) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the database is not encrypted; open it with encryption_key to encrypt it");
    }
    keys.rotate();
  }

  /** Whether {@link #rotate} has something to do. */
  public boolean hasOlderMasterKey() {
    return keys != null && keys.hasOlderMasterKey();
  }

  /** What people may know of it; null for a plain database. */
  public @Nullable EncryptionState state() {
    return keys == null
        ? null
        : new EncryptionState(
            keys.location(),
            keys.file().keys().getLast().masterKey(),
            keys.file().complete(),
            keys.data().schemas(),
            keys.partsFolder(),
            token == null ? Double.POSITIVE_INFINITY : token.secondsLeft());
  }

  /** Whether the master key is reached with a token that {@link #renewToken} keeps valid. */
  public boolean hasToken() {
    return token != null;
  }

  /** Renews the token for Vault when it is due; called every second by one thread. */
  public void renewToken() {
    if (token != null) {
      token.renewIfDue();
    }
  }

  /**
   * Reconciles keys and schemas, once an opening knows the committed schemas. Those that get a key
   * now have older files with another one, which are encrypted again. On a full disk, say, the next
   * opening does that.
   */
  public void agree(Set<String> all) {
    try {
      if (schemas().agree(all)) {
        complete(false);
      }
    } catch (DatabaseException e) {
      LOGGER.warn("keys of schemas are looked after at the next opening: {}", e.getMessage());
    }
  }

  /** The keys of schemas. */
  public SchemaKeys schemas() {
    return new SchemaKeys(replicaKeys == null ? keys : null);
  }

  /**
   * Tells which schema each file is of from now on.
   *
   * @param schemas of tables, vector indexes and graphs, by their ids; null for unknown ones
   */
  public void owners(LongFunction<@Nullable String> schemas) {
    if (keys != null) {
      keys.data().owners(new FileOwners(schemas));
    }
  }

  /** The same disk, on which every new file is of a table. */
  public Disk ofTable(long tableId) {
    return keys == null ? disk : new EncryptedDisk(stored, data(keys), tableId);
  }

  /** Whether keys of schemas were destroyed, so that some data may be permanently unreadable. */
  public boolean hasLost() {
    return keys != null && keys.data().hasLost();
  }

  /** The dropped schema of a file that is permanently unreadable, or null. */
  public @Nullable String lostSchema(Path file) {
    try {
      return keys == null || !disk.exists(file)
          ? null
          : keys.data().lostSchema(((EncryptedDisk) disk).keyId(file));
    } catch (IOException e) {
      throw DiskFailure.of("cannot read " + file, e);
    }
  }

  /** The same of a record of the log, as it is stored. */
  public @Nullable String lostSchema(LogRecord content) {
    return keys == null || !content.sealed()
        ? null
        : keys.data().lostSchema(PieceCipher.keyId(content.payload()));
  }

  /** Gives a restored database its keys, those of schemas such that it can destroy them alone. */
  public void restoreTo(Path directory) {
    keysForBranch(true).accept(directory);
  }

  /**
   * Notes the keys as they are now; the result gives them to a directory as {@link #restoreTo}
   * does.
   *
   * @param complete false if that directory may have files that are yet to be encrypted
   */
  public Consumer<Path> keysForBranch(boolean complete) {
    FolderKeys own = keys;
    if (own == null) {
      return _ -> {};
    }
    EncryptionFile now = complete ? own.file() : own.file().complete(false);
    return directory -> {
      try {
        SchemaKeys.copied(own, now, directory.toAbsolutePath().normalize().toString())
            .write(stored, directory);
      } catch (IOException e) {
        throw DiskFailure.of("cannot write " + directory.resolve(EncryptionFile.NAME), e);
      }
    };
  }
}
