package io.phenixdb.planner.catalog.system;

import java.util.Map;

/** The names of settings as PostgreSQL spells them. Stateless. */
public final class SettingNames {
  private static final Map<String, String> MIXED_CASE =
      Map.of("datestyle", "DateStyle", "intervalstyle", "IntervalStyle", "timezone", "TimeZone");

  private SettingNames() {}

  /** The spelling of a name in lower case. */
  public static String ofPostgres(String name) {
    return MIXED_CASE.getOrDefault(name, name);
  }
}
