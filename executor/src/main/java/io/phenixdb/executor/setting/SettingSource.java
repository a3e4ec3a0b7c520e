package io.phenixdb.executor.setting;

import java.util.Locale;

/** Where the value of a setting comes from. */
public enum SettingSource {
  /** The built-in default. */
  DEFAULT,
  /** The program that opened the database or started the server. */
  PROGRAM,
  /** {@code settings.properties} or the server's configuration file. */
  CONFIGURATION_FILE,
  ENVIRONMENT_VARIABLE,
  COMMAND_LINE,
  ALTER_SYSTEM,
  /** The session that asks, by SET. */
  SESSION;

  /** Whether it goes before what ALTER SYSTEM has kept, when the server starts. */
  boolean goesFirst() {
    return this == ENVIRONMENT_VARIABLE || this == COMMAND_LINE;
  }

  /** As {@code sys.settings} shows it. */
  public String label() {
    return this == ALTER_SYSTEM
        ? "ALTER SYSTEM"
        : name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
