package io.phenixdb.storage.catalog.access;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The attributes that most roles lack.
 *
 * @param noInherit whether its new memberships pass on no privileges, unless they say so
 * @param bypassRls whether row security never applies to it
 * @param connectionLimit the most sessions that it may have on a server, or -1
 * @param validUntil when its password expires, or null
 * @param settings what its sessions begin with
 * @param createsSchemasIn the databases on which it has the privilege CREATE
 * @param founder whether it is the {@linkplain AccessControl#founder bootstrap superuser}
 */
public record RoleOptions(
    boolean createDb,
    boolean noInherit,
    boolean replication,
    boolean bypassRls,
    int connectionLimit,
    @Nullable Moment validUntil,
    List<Setting> settings,
    List<String> createsSchemasIn,
    boolean founder) {
  /** The options of a role that has none. */
  public static final RoleOptions NONE =
      new RoleOptions(false, false, false, false, -1, null, List.of(), List.of(), false);

  /** A point in time, in microseconds since 1970. */
  public record Moment(long micros) {}

  /**
   * The value of a setting.
   *
   * @param database empty for all
   */
  public record Setting(String database, String name, String value) {}

  public RoleOptions {
    settings = List.copyOf(settings);
    createsSchemasIn = List.copyOf(createsSchemasIn);
  }

  /** Whether its password has expired. */
  public boolean isExpired(long nowMillis) {
    return validUntil != null && validUntil.micros() / 1000 < nowMillis;
  }

  /** The settings of its sessions in a database. Those for that database take precedence. */
  public Map<String, String> settingsIn(String database) {
    Map<String, String> values = new LinkedHashMap<>();
    Stream.of("", database)
        .flatMap(each -> settings.stream().filter(setting -> setting.database().equals(each)))
        .forEach(setting -> values.put(setting.name(), setting.value()));
    return values;
  }

  /** The same with other settings. */
  public RoleOptions withSettings(List<Setting> others) {
    return new RoleOptions(
        createDb,
        noInherit,
        replication,
        bypassRls,
        connectionLimit,
        validUntil,
        others,
        createsSchemasIn,
        founder);
  }

  /** The same with the privilege CREATE on a database granted or revoked. */
  public RoleOptions creatingSchemasIn(String database, boolean granted) {
    return new RoleOptions(
        createDb,
        noInherit,
        replication,
        bypassRls,
        connectionLimit,
        validUntil,
        settings,
        Stream.concat(
                createsSchemasIn.stream().filter(each -> !each.equals(database)),
                granted ? Stream.of(database) : Stream.empty())
            .toList(),
        founder);
  }

  /** The same without what concerns a database. */
  public RoleOptions without(String database) {
    return creatingSchemasIn(database, false)
        .withSettings(
            settings.stream().filter(setting -> !setting.database().equals(database)).toList());
  }
}
