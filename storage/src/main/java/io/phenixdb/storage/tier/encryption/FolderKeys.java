package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The keys of an encrypted database or backup, and the file that has them wrapped. Thread-safe. */
final class FolderKeys {
  private final Disk disk;
  private final Path folder;
  private final String location;
  private final String partsFolder;
  private final DataKeys data;
  private volatile EncryptionFile file;

  /** Whether the file is yet to be written. */
  private volatile boolean isNew;

  /** The keys of schemas of a database whose place this one is to take. */
  private List<SchemaKey> replaced = List.of();

  private FolderKeys(
      Disk disk,
      Path folder,
      MasterKeys masterKeys,
      DataKeys data,
      EncryptionFile file,
      boolean isNew) {
    this.disk = disk;
    this.folder = folder;
    this.location = masterKeys.location();
    this.partsFolder =
        masterKeys.parts() instanceof KeyParts parts
            ? parts.folder().toAbsolutePath().toString()
            : "";
    this.data = data;
    this.file = file;
    this.isNew = isNew;
  }

  /** Those of a folder that is to be encrypted, with a new data key. */
  static FolderKeys create(Disk disk, Path folder, MasterKeys masterKeys) {
    DataKey key = DataKey.random(1);
    EncryptionFile file =
        new EncryptionFile(masterKeys.location(), List.of(masterKeys.wrap(key)), false);
    DataKeys data = new DataKeys(List.of(key));
    return new FolderKeys(disk, folder, masterKeys, data, file, true);
  }

  /**
   * Those of an encrypted folder.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 55000 when a master key or a part of a
   *     schema's key is missing, XX001 when one is damaged
   */
  static FolderKeys open(Disk disk, Path folder, EncryptionFile file, MasterKeys masterKeys) {
    DataKeys data = new DataKeys(file.keys().stream().map(masterKeys::unwrap).toList());
    KeyParts parts = file.schemaKeys().isEmpty() ? null : required(masterKeys);
    List<SchemaKey> known = new ArrayList<>();
    for (SchemaKey key : file.schemaKeys()) {
      String name = key.part();
      byte[] part = name == null || parts == null ? null : parts.read(name, key.schema());
      if (part == null) {
        data.addDestroyed((int) key.key().id(), key.schema());
        known.add(key.destroyed());
      } else {
        data.add(key.schema(), masterKeys.unwrap(key.key()).combined(part));
        known.add(key);
      }
    }
    return new FolderKeys(
        disk,
        folder,
        masterKeys,
        data,
        new EncryptionFile(file.masterKeys(), file.keys(), file.complete(), known, file.home()),
        false);
  }

  /** Those of a backup that another machine has given. */
  static FolderKeys handedOver(
      Disk disk,
      Path folder,
      MasterKeys masterKeys,
      DataKeys data,
      EncryptionFile file,
      List<SchemaKey> replaced) {
    FolderKeys keys = new FolderKeys(disk, folder, masterKeys, data, file, false);
    keys.replaced = replaced;
    return keys;
  }

  /**
   * The part that a schema had on this machine before, or null. It is used again: backups of before
   * need it, and dropping the schema must reach them.
   */
  @Nullable String formerPart(String schema) {
    return replaced.stream()
        .filter(key -> key.schema().equals(schema) && !key.isDestroyed())
        .findFirst()
        .map(SchemaKey::part)
        .orElse(null);
  }

  private static KeyParts required(MasterKeys masterKeys) {
    KeyParts parts = masterKeys.parts();
    if (parts == null) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "schemas have keys of their own here, whose folder encryption_key must name too: "
              + VaultKeys.EXAMPLE);
    }
    return parts;
  }

  Path folder() {
    return folder;
  }

  /** The disk as it is below the encryption. */
  Disk disk() {
    return disk;
  }

  /** Where the master keys are. */
  String location() {
    return location;
  }

  /** Where the parts of the keys of schemas are; empty where no folder is named. */
  String partsFolder() {
    return partsFolder;
  }

  DataKeys data() {
    return data;
  }

  EncryptionFile file() {
    return file;
  }

  boolean isNew() {
    return isNew;
  }

  /** Writes the file for the first time. */
  synchronized void begin(boolean complete) {
    isNew = false;
    replace(was -> was.complete(complete));
  }

  /** Replaces the file. */
  synchronized void replace(UnaryOperator<EncryptionFile> change) {
    EncryptionFile next = change.apply(file);
    try {
      next.write(disk, folder);
    } catch (IOException e) {
      throw DiskFailure.of("cannot write " + folder.resolve(EncryptionFile.NAME), e);
    }
    file = next;
  }

  /** Whether the master keys have a newer one than that in use. */
  boolean hasOlderMasterKey() {
    return !isWrappedWith(MasterKeySources.open(location).wrap(data.shared()).masterKey());
  }

  private boolean isWrappedWith(String masterKey) {
    return file.keys().stream().allMatch(key -> key.masterKey().equals(masterKey));
  }

  /** Wraps everything again with the newest master key, unless that is in use already. */
  synchronized void rotate() {
    MasterKeys masterKeys = MasterKeySources.open(location);
    List<WrappedKey> wrapped =
        file.keys().stream()
            .map(key -> masterKeys.wrap(data.get((int) key.id(), EncryptionFile.NAME)))
            .toList();
    String newest = wrapped.getLast().masterKey();
    if (isWrappedWith(newest)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "master key "
              + newest
              + " is the newest in "
              + location
              + " and in use already; "
              + masterKeys.howToAdd());
    }
    List<SchemaKey> ofSchemas =
        file.schemaKeys().stream().map(key -> wrapped(key, masterKeys)).toList();
    replace(was -> new EncryptionFile(location, wrapped, was.complete(), ofSchemas, was.home()));
  }

  private SchemaKey wrapped(SchemaKey key, MasterKeys masterKeys) {
    String name = key.part();
    byte[] part = name == null ? null : required(masterKeys).read(name, key.schema());
    if (name == null || part == null) {
      return key.destroyed();
    }
    DataKey whole = data.get((int) key.key().id(), EncryptionFile.NAME);
    return new SchemaKey(key.schema(), name, masterKeys.wrap(whole.combined(part)), key.isDoomed());
  }
}
