package io.phenixdb.storage.log.manifest;

import io.phenixdb.storage.engine.EngineSettings;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code settings.auto.properties} in a database directory: what ALTER SYSTEM has set, in the form
 * of {@link SettingsFile} and after it. Its names may be those of a server or of sessions.
 * Stateless.
 */
public final class KeptSettings {
  /** Its name in the database directory. */
  public static final String NAME = "settings.auto.properties";

  private static final String HEAD =
      "# Written by ALTER SYSTEM and replaced by it. What you write belongs into "
          + SettingsFile.NAME
          + ".\n";

  private KeptSettings() {}

  /** The values by their names; none where there is no file. */
  static Map<String, String> read(Disk disk, Path directory) {
    Map<String, String> values = new TreeMap<>();
    SettingsFile.lines(disk, directory.resolve(NAME), values::put);
    return values;
  }

  /** The values that hold for a database, from those of its server and those that it stores. */
  public static Map<String, String> effective(
      Map<String, String> server, Map<String, String> stored) {
    Map<String, String> values = new TreeMap<>(server);
    values.putAll(stored);
    stored.forEach((name, value) -> {
      if (name.startsWith(EngineSettings.OF_DATABASE)) {
        values.remove(name);
        values.put(name.substring(EngineSettings.OF_DATABASE.length()), value);
      }
    });
    return values;
  }

  /**
   * Replaces the file as a whole.
   *
   * @throws DatabaseException 22023 for a value that does not fit a line, 58030 or 53100 when it
   *     cannot be written
   */
  public static void write(Disk disk, Path directory, Map<String, String> values) {
    StringBuilder text = new StringBuilder(HEAD);
    values.forEach((name, value) -> {
      if (value.chars().anyMatch(Character::isISOControl)) {
        throw new DatabaseException(
            SqlState.INVALID_ARGUMENT, name + " cannot hold control characters or line breaks");
      }
      text.append(name).append(" = ").append(value).append('\n');
    });
    try {
      DurableFiles.replace(
          disk, directory.resolve(NAME), text.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw DiskFailure.of("cannot keep the settings", e);
    }
  }
}
