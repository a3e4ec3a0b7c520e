package io.phenixdb.storage.engine;

import java.util.Map;
import java.util.Set;

/**
 * The settings of an open database: the effective values, and those that are persisted with it.
 * Thread-safe.
 */
public interface EngineSettings {

  /** What the stored name of a value begins with that holds for one database alone. */
  String OF_DATABASE = "database.";

  /** What is in force. */
  OperationOptions current();

  /**
   * What holds where nothing is kept: the options of the opening and {@code settings.properties}.
   */
  OperationOptions given();

  /** Those of them that {@code settings.properties} names. */
  Set<OperationSetting> written();

  /**
   * The values that ALTER SYSTEM and ALTER DATABASE have set for this database, by their names; not
   * only those of {@link OperationSetting}.
   */
  Map<String, String> kept();

  /**
   * The values that the database stores itself. Those of ALTER DATABASE have {@link #OF_DATABASE}
   * before their names, and take precedence. The others of a main database are the server's.
   */
  Map<String, String> stored();

  /**
   * Replaces the {@link #stored} values, durably; changes nothing else.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 25006 when the database is only read, 58030
   *     or 53100 when they cannot be written; those before are kept then
   */
  void keep(Map<String, String> values);

  /** The content of a file; empty if there is none or it cannot be read. */
  byte[] read(AdvisoryFile file);

  /**
   * Replaces a file. A database in memory or one that is only read keeps nothing, and a failure to
   * write is only logged.
   */
  void write(AdvisoryFile file, byte[] content);

  /**
   * Puts a value in force.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 22023 when it is no good
   * @throws IllegalArgumentException when it is none, or the setting waits for the next opening
   */
  void change(OperationSetting setting, String value);

  /**
   * A value as {@link OperationSetting#get} would give it.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 22023 when it is no good
   */
  String checked(OperationSetting setting, String value);

  /** Whether the release that created the database used vector indexes below joins. */
  boolean approximateJoins();
}
