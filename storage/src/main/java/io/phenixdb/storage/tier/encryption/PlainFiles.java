package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.KeptSettings;
import io.phenixdb.storage.log.manifest.SettingsFile;
import java.nio.file.Path;
import java.util.Set;

/**
 * The files of databases and backups that are not encrypted as a whole, because users edit them,
 * they hold no row data, or their entries are encrypted individually. Stateless.
 */
final class PlainFiles {
  private static final Set<String> NAMES =
      Set.of(
          "LOCK",
          "README.txt",
          "UNFINISHED",
          "BACKUP.json",
          DatabaseDirectory.LOG_OWNER,
          DatabaseDirectory.CLOSED,
          DatabaseDirectory.ROLES,
          EncryptionFile.NAME,
          SettingsFile.NAME,
          KeptSettings.NAME);

  /** Records of the log, and entries of the journal with what the library writes around them. */
  private static final Set<String> ENDINGS = Set.of("log", "cq4", "cq4t", "seal");

  private static final String UNFINISHED = ".tmp";

  private PlainFiles() {}

  /** Whether a file, or what it will be once it is renamed, is one. */
  static boolean contains(Path file) {
    String name = finalName(file);
    return NAMES.contains(name) || ENDINGS.contains(name.substring(name.lastIndexOf('.') + 1));
  }

  /** Whether a file has not got its final name yet. */
  static boolean isBeingWritten(Path file) {
    return String.valueOf(file.getFileName()).endsWith(UNFINISHED);
  }

  /** The name of a file without what says that it is being written. */
  static String finalName(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.endsWith(UNFINISHED)
        ? name.substring(0, name.length() - UNFINISHED.length())
        : name;
  }
}
