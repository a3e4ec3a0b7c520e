package io.phenixdb.executor.setting;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Settings of PostgreSQL that describe the server. They are computed, and cannot be set. */
public enum ReportedSetting {
  DATA_DIRECTORY("The directory of the database, for those who may read all settings."),
  FSYNC("Whether files are synced; off for a database in memory."),
  IN_HOT_STANDBY("Whether another node leads the cluster."),
  LISTEN_ADDRESSES("The address that the server listens on."),
  SSL("Whether the session's PostgreSQL port accepts TLS."),
  WAL_LEVEL("logical if the change feed is on, otherwise replica.");

  private static final Map<String, ReportedSetting> BY_NAME =
      Stream.of(values())
          .collect(Collectors.toUnmodifiableMap(ReportedSetting::title, each -> each));

  private final String description;

  ReportedSetting(String description) {
    this.description = description;
  }

  /** The one with a name in lower case, or null. */
  public static @Nullable ReportedSetting named(String name) {
    return BY_NAME.get(name);
  }

  private String title() {
    return name().toLowerCase(Locale.ROOT);
  }

  static Stream<SettingDefinition> all() {
    return Stream.of(values())
        .map(each ->
            new SettingDefinition(
                each.title(),
                "",
                each.description,
                given -> {
                  if (given.isEmpty()) {
                    return given;
                  }
                  throw new DatabaseException(
                      SqlState.CANNOT_CHANGE_SETTING,
                      each.title() + " describes the server, and cannot be set");
                }));
  }
}
