package io.phenixdb.executor.operator;

import java.util.List;
import java.util.Locale;

/**
 * A message of a routine or a command below the level of an error.
 *
 * @param level WARNING, NOTICE, INFO, LOG or DEBUG
 * @param code its SQLSTATE
 * @param detail empty for none
 * @param hint empty for none
 */
public record Notice(String level, String code, String message, String detail, String hint) {
  private static final List<String> LEVELS = List.of("DEBUG", "LOG", "NOTICE", "WARNING", "ERROR");

  /** A message of the level NOTICE. */
  public static Notice of(String message) {
    return new Notice("NOTICE", "00000", message, "", "");
  }

  /** Whether it is sent to a client with this value of {@code client_min_messages}. */
  public boolean reaches(String lowestLevel) {
    return level.equals("INFO")
        || LEVELS.indexOf(level) >= LEVELS.indexOf(lowestLevel.toUpperCase(Locale.ROOT));
  }
}
