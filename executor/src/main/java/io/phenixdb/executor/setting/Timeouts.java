package io.phenixdb.executor.setting;

import java.util.List;
import java.util.Set;

/** The session settings that are time limits in milliseconds. Stateless. */
public final class Timeouts {
  private static final Set<String> NAMES =
      Set.of(
          SettingDefinition.STATEMENT_TIMEOUT,
          SettingDefinition.LOCK_TIMEOUT,
          SettingDefinition.IDLE_TRANSACTION_TIMEOUT,
          SettingDefinition.TRANSACTION_TIMEOUT);

  private Timeouts() {}

  /** Whether a setting is one of them. */
  public static boolean includes(String name) {
    return NAMES.contains(name);
  }

  /** A value as PostgreSQL shows it: in the largest unit that leaves a whole number. */
  public static String withUnit(long millis) {
    if (millis == 0) {
      return "0";
    }
    for (String unit : List.of("d", "h", "min", "s")) {
      long unitMillis = SettingDefinition.durationMillis(unit, "1" + unit);
      if (millis % unitMillis == 0) {
        return millis / unitMillis + unit;
      }
    }
    return millis + "ms";
  }
}
