package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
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
    Map<String, Object> body = RecordJson.toJson(this);
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("format", FORMAT);
    json.put("formatVersion", schemaKeys.isEmpty() ? 1L : FORMAT_VERSION);
    json.put("crc32c", JsonText.checksum(body));
    json.put("encryption", body);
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
    String text;
    try {
      byte[] bytes = disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file)));
      text = new String(bytes, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "cannot read " + file + ": " + e.getMessage(), e);
    }
    if (!(JsonText.read(text, file.toString()) instanceof Map<?, ?> json)
        || !FORMAT.equals(json.get("format"))
        || !(json.get("formatVersion") instanceof Long version)) {
      throw damaged(file);
    }
    if (version > FORMAT_VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          file + " has format version " + version + "; open the database with a newer release");
    }
    Object body = json.get("encryption");
    if (!(json.get("crc32c") instanceof Long crc)
        || body == null
        || JsonText.checksum(body) != crc) {
      throw damaged(file);
    }
    EncryptionFile read = RecordJson.fromJson(body, EncryptionFile.class, file.toString());
    if (read.keys.isEmpty()) {
      throw damaged(file);
    }
    return read;
  }

  private static DatabaseException damaged(Path file) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED,
        file + " is damaged at offset 0; restore that file from a backup of the database");
  }
}
