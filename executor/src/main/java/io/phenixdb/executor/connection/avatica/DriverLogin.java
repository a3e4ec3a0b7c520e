package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.InitialSettings;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.url.Compatibility;
import io.phenixdb.jdbc.url.ConnectionProperty;
import io.phenixdb.jdbc.wire.DriverFormat;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a client asks for when it opens a connection.
 *
 * @param zone the client's time zone, or null if it has sent none
 * @param insists whether that zone also replaces one that the database or the role has set
 */
record DriverLogin(
    Compatibility compatibility, DriverFormat format, @Nullable ZoneId zone, boolean insists) {
  /** A client that asks for nothing. */
  static final DriverLogin DEFAULT =
      new DriverLogin(Compatibility.NONE, DriverFormat.CURRENT, null, false);

  /**
   * Reads the properties of a connection.
   *
   * @param current false for a driver of release 0.5.0
   */
  static DriverLogin of(Map<String, String> info, boolean current) throws SQLException {
    Compatibility compatibility = Compatibility.of(info);
    String zone =
        info.getOrDefault(
            ConnectionProperty.SESSION_ZONE, info.get(ConnectionProperty.CLIENT_ZONE));
    if (zone == null && compatibility != Compatibility.NONE) {
      throw SqlErrors.unsupported("compatibility=postgresql without PhenixDB's JDBC driver");
    }
    DriverFormat released =
        compatibility == Compatibility.NONE ? DriverFormat.UNDESCRIBED : DriverFormat.TEXTS;
    try {
      return new DriverLogin(
          compatibility,
          current ? DriverFormat.CURRENT : released,
          zone == null ? null : ZoneId.of(zone),
          info.containsKey(ConnectionProperty.SESSION_ZONE));
    } catch (DateTimeException e) {
      throw SqlErrors.of("22023", "the server does not know the time zone '" + zone + "'", e);
    }
  }

  /** Gives a new session its settings. A search path among those of its role is kept. */
  InitialSettings applyTo(Session session, Database database) {
    InitialSettings initial = new InitialSettings(session);
    if (compatibility.showsPublic()) {
      initial.set(SettingDefinition.CATALOG_NAMES, SettingDefinition.POSTGRESQL_NAMES);

      if (!isOfRole(SettingDefinition.SEARCH_PATH, session, database)) {
        initial.set(SettingDefinition.SEARCH_PATH, "\"$user\", public");
      }
    }
    if (zone != null
        && (insists || !(zone.equals(session.zone()) || hasOwnZone(session, database)))) {

      initial.set(SettingDefinition.TIME_ZONE, TimeZones.toPostgres(zone));
    }
    return initial;
  }

  private static boolean hasOwnZone(Session session, Database database) {
    return database.settings().kept().containsKey(SettingDefinition.TIME_ZONE)
        || isOfRole(SettingDefinition.TIME_ZONE, session, database);
  }

  private static boolean isOfRole(String setting, Session session, Database database) {
    return database
        .engine()
        .catalog()
        .access()
        .optionsOf(session.user())
        .settingsIn(database.name())
        .containsKey(setting);
  }
}
