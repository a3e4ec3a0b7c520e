package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * BACKUP.json, which makes a folder a backup: it is written last, and replaced as a whole.
 * Stateless.
 */
final class BackupFile {
  static final String NAME = "BACKUP.json";

  private static final String FORMAT = "phenixdb-backup";

  // A backup gets the lowest version that has its features.
  private static final long FIRST_VERSION = 1;
  private static final long ENCRYPTED_VERSION = 2;
  private static final long SERIES_VERSION = 3;
  private static final long FORMAT_VERSION = 4;

  private BackupFile() {}

  /** Whether a folder holds a backup, whole or damaged. */
  static boolean exists(Disk disk, Path folder) {
    return disk.exists(folder.resolve(NAME));
  }

  static void write(Disk disk, Path folder, BackupContents contents) throws IOException {
    Map<String, Object> body = RecordJson.toJson(contents);
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("format", FORMAT);
    boolean isEncrypted = disk.exists(folder.resolve(DatabaseDirectory.ENCRYPTION));
    long withoutSeries = isEncrypted ? ENCRYPTED_VERSION : FIRST_VERSION;
    long withoutSettings = contents.hasSeries() ? SERIES_VERSION : withoutSeries;
    json.put("formatVersion", contents.hasSettings() ? FORMAT_VERSION : withoutSettings);
    json.put("crc32c", JsonText.checksum(body));
    json.put("backup", body);
    DurableFiles.replace(
        disk, folder.resolve(NAME), JsonText.write(json).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads it.
   *
   * @throws DatabaseException 58P01 when there is no folder, 55000 when it is no (complete) backup,
   *     0A000 when a newer release wrote it, XX001 when it is damaged
   */
  static BackupContents read(Disk disk, Path folder) {
    // In an object store, the folder of a shard is only a prefix of names.
    if (!exists(disk, folder) && !disk.exists(folder)) {
      throw new DatabaseException(SqlState.UNDEFINED_FILE, "there is no backup in " + folder);
    }
    Path file = folder.resolve(NAME);
    if (!disk.exists(file)) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          folder
              + " is not a complete PhenixDB backup: it has no "
              + NAME
              + ", which a backup writes last; take the backup again or choose another folder");
    }
    String text;
    try (InputStream in = disk.stream(file)) {
      text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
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
          "the backup in "
              + folder
              + " has format version "
              + version
              + ", this release reads up to "
              + FORMAT_VERSION
              + "; use a newer release");
    }
    Object body = json.get("backup");
    if (!(json.get("crc32c") instanceof Long crc)
        || body == null
        || JsonText.checksum(body) != crc) {
      throw damaged(file);
    }
    return RecordJson.fromJson(body, BackupContents.class, file.toString());
  }

  private static DatabaseException damaged(Path file) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED, file + " is damaged at offset 0; use another backup");
  }
}
