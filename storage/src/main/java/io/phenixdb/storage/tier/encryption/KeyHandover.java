package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Transfers schema keys with a backup to another machine, which has the same master key but not the
 * key parts. They are sent encrypted, each as a u32 number and its bytes, and reach the disk only
 * as new parts. Confined to one thread.
 */
public final class KeyHandover {
  private static final byte[] PURPOSE = "keys of schemas".getBytes(StandardCharsets.US_ASCII);

  private final Disk disk;
  private final String location;

  /** Those of the database whose place the copy takes. */
  private final List<SchemaKey> before;

  /**
   * A handover to a machine.
   *
   * @param directory of its database, if it has one
   * @param location where it has the master keys; empty for where the other machine has them
   */
  public KeyHandover(Disk disk, Path directory, String location) {
    this.disk = disk;
    EncryptionFile old = readable(disk, directory);
    this.location = location.isEmpty() && old != null ? old.masterKeys() : location;
    this.before = old == null ? List.of() : old.schemaKeys();
  }

  private static @Nullable EncryptionFile readable(Disk disk, Path directory) {
    try {
      return EncryptionFile.exists(disk, directory) ? EncryptionFile.read(disk, directory) : null;
    } catch (DatabaseException e) {
      return null; // That may be why it is replaced.
    }
  }

  /** What the giving machine sends after the backup. */
  static byte[] give(FolderKeys keys) {
    List<SchemaKey> all = keys.file().schemaKeys();
    ByteBuffer out =
        ByteBuffer.allocate(all.size() * (Integer.BYTES + DataKey.BYTES))
            .order(ByteOrder.LITTLE_ENDIAN);
    for (SchemaKey key : all) {
      if (!key.isDestroyed()) {
        out.putInt(key.id()).put(keys.data().get(key.id(), EncryptionFile.NAME).bytes());
      }
    }
    return new SharedLogCipher(keys.data()).seal(out.array(), 0, out.position(), PURPOSE);
  }

  /**
   * The encryption of a received backup.
   *
   * @param given what came with it; nothing with a plain one
   * @throws DatabaseException 55000 or 58P01 without the master key, XX001
   */
  public Encryption take(Path backup, byte[] given) {
    if (!EncryptionFile.exists(disk, backup)) {
      return Encryption.none(disk);
    }
    EncryptionFile file = EncryptionFile.read(disk, backup);
    MasterKeys masterKeys = masterKeys(file);
    DataKeys data = new DataKeys(file.keys().stream().map(masterKeys::unwrap).toList());
    Map<Integer, DataKey> keys = open(data, given);
    for (SchemaKey key : file.schemaKeys()) {
      if (keys.get(key.id()) instanceof DataKey whole) {
        data.add(key.schema(), whole);
      } else {
        data.addDestroyed(key.id(), key.schema());
      }
    }
    List<SchemaKey> known =
        file.schemaKeys().stream()
            .map(key -> keys.containsKey(key.id()) ? key : key.destroyed())
            .toList();
    EncryptionFile here =
        new EncryptionFile(masterKeys.location(), file.keys(), file.complete(), known, null);
    return new Encryption(
        disk, FolderKeys.handedOver(disk, backup, masterKeys, data, here, before));
  }

  private MasterKeys masterKeys(EncryptionFile file) {
    try {
      return MasterKeySources.open(location.isEmpty() ? file.masterKeys() : location);
    } catch (DatabaseException e) {
      throw new DatabaseException(
          e.state(),
          "the database of the cluster is encrypted with master key "
              + file.keys().getLast().masterKey()
              + ", name it with --encryption-key: "
              + e.getMessage(),
          e);
    }
  }

  private static Map<Integer, DataKey> open(DataKeys data, byte[] given) {
    byte[] opened = new SharedLogCipher(data).open(given, PURPOSE);
    if (opened == null) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          "the received encryption keys do not belong to the copied database");
    }
    Map<Integer, DataKey> keys = new HashMap<>();
    ByteBuffer in = ByteBuffer.wrap(opened).order(ByteOrder.LITTLE_ENDIAN);
    while (in.hasRemaining()) {
      int id = in.getInt();
      byte[] bytes = new byte[DataKey.BYTES];
      in.get(bytes);
      keys.put(id, new DataKey(id, bytes));
    }
    return keys;
  }

  /** Once the copy is in its place: destroys the parts of schemas that were dropped meanwhile. */
  public void finish(Path directory) throws IOException {
    if (before.isEmpty() || !EncryptionFile.exists(disk, directory)) {
      return;
    }
    KeyParts parts = MasterKeySources.open(location).parts();
    List<SchemaKey> now = EncryptionFile.read(disk, directory).schemaKeys();
    for (SchemaKey old : before) {
      if (parts != null
          && old.part() instanceof String name
          && now.stream().noneMatch(key -> name.equals(key.part()))) {
        parts.destroy(name);
      }
    }
  }
}
