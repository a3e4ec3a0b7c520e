package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.json.JsonEnvelope;
import io.phenixdb.storage.runtime.json.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * ENCRYPTION.json of a database or backup: the data keys, wrapped. Its components are the members
 * of the file: renaming one changes the format.
 *
 * @param masterKeys where the master keys were when it was written: {@code encryption_key}
 * @param keys the data keys of what schemas share; the last one seals what is new
 * @param complete whether everything that can be sealed is, and by the right key
 * @param schemaKeys the data keys of schemas, destroyed ones too
 * @param home the directory that the parts of schemas' keys were made for; null without any
 */
record EncryptionFile(
    String masterKeys,
    List<WrappedKey> keys,
    boolean complete,
    List<SchemaKey> schemaKeys,
    @Nullable String home) {
  static final String NAME = DatabaseDirectory.ENCRYPTION;

  private static final String ABOUT =
      "The keys of what is encrypted here, wrapped by a master key that is kept elsewhere. Nothing"
          + " here can be read without this file.";

  private static final String FORMAT = "phenixdb-encryption";

  /** Of databases whose schemas have keys; 1 without. */
  private static final long FORMAT_VERSION = 2;

  private static final JsonEnvelope ENVELOPE =
      new JsonEnvelope(
          FORMAT, FORMAT_VERSION, "encryption", "restore that file from a backup of the database");

  /** Destroyed keys whose schemas are still known by name. */
  private static final int MAX_DESTROYED = 1000;

  EncryptionFile {
    keys = List.copyOf(keys);
    schemaKeys = List.copyOf(schemaKeys);
  }

  /** That of a database whose schemas have no keys. */
  EncryptionFile(String masterKeys, List<WrappedKey> keys, boolean complete) {
    this(masterKeys, keys, complete, List.of(), null);
  }

  EncryptionFile at(String otherMasterKeys) {
    return new EncryptionFile(otherMasterKeys, keys, complete, schemaKeys, home);
  }

  EncryptionFile complete(boolean isComplete) {
    return new EncryptionFile(masterKeys, keys, isComplete, schemaKeys, home);
  }

  /** The same with other keys of schemas, of which the oldest destroyed ones are forgotten. */
  EncryptionFile with(List<SchemaKey> all, String directory) {
    List<SchemaKey> kept = new ArrayList<>(all);
    long tooMany = all.stream().filter(SchemaKey::isDestroyed).count() - MAX_DESTROYED;
    for (Iterator<SchemaKey> oldest = kept.iterator(); tooMany > 0; ) {
      if (oldest.next().isDestroyed()) {
        oldest.remove();
        tooMany--;
      }
    }
    return new EncryptionFile(masterKeys, keys, complete, kept, directory);
  }

  static boolean exists(Disk disk, Path folder) {
    return disk.exists(folder.resolve(NAME));
  }

  /** Replaces the file of a folder; afterwards it survives a power failure. */
  void write(Disk disk, Path folder) throws IOException {
    Map<String, Object> json = ENVELOPE.wrap(schemaKeys.isEmpty() ? 1 : FORMAT_VERSION, this);
    json.put("about", ABOUT);
    DurableFiles.replace(
        disk, folder.resolve(NAME), JsonText.write(json).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads the file of a folder.
   *
   * @throws DatabaseException XX001 when it is damaged, 0A000 when a newer release wrote it
   */
  static EncryptionFile read(Disk disk, Path folder) {
    Path file = folder.resolve(NAME);
    Map<?, ?> json =
        ENVELOPE.read(file, () -> disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file))));
    EncryptionFile read = ENVELOPE.unwrap(file, json, EncryptionFile.class);
    if (read.keys.isEmpty()) {
      throw ENVELOPE.damaged(file);
    }
    return read;
  }
}
