package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.json.JsonEnvelope;
import io.phenixdb.storage.runtime.json.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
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
  private static final JsonEnvelope ENVELOPE =
      new JsonEnvelope(FORMAT, FORMAT_VERSION, "backup", "use another backup");

  private BackupFile() {}

  /** Whether a folder holds a backup, whole or damaged. */
  static boolean exists(Disk disk, Path folder) {
    return disk.exists(folder.resolve(NAME));
  }

  static void write(Disk disk, Path folder, BackupContents contents) throws IOException {
    boolean isEncrypted = disk.exists(folder.resolve(DatabaseDirectory.ENCRYPTION));
    long withoutSeries = isEncrypted ? ENCRYPTED_VERSION : FIRST_VERSION;
    long withoutSettings = contents.hasSeries() ? SERIES_VERSION : withoutSeries;
    Map<String, Object> json =
        ENVELOPE.wrap(contents.hasSettings() ? FORMAT_VERSION : withoutSettings, contents);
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
    Map<?, ?> json =
        ENVELOPE.read(
            file,
            () -> {
              try (InputStream in = disk.stream(file)) {
                return in.readAllBytes();
              }
            });
    return ENVELOPE.unwrap(file, json, BackupContents.class);
  }
}
