package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.setting.Timeouts;
import io.phenixdb.storage.column.type.Interval;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneRules;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Rows about the running database: what they say may change from one statement to the next. */
final class ServerRows {
  private static final int UTF8 = 6;
  static final long DATABASE_OID = 5;

  private final ExecutionContext context;

  ServerRows(ExecutionContext context) {
    this.context = context;
  }

  /**
   * The OID of a database: a fixed one for the main database, else one that follows from its name.
   */
  static long databaseOid(String name, ExecutionContext context) {
    return name.equals(context.sessions().databases().getFirst())
        ? DATABASE_OID
        : 1 << 30 | (name.hashCode() & (1 << 30) - 1);
  }

  /** The databases of the server. */
  void databases(CatalogRows rows) {
    context.sessions().databases().forEach(name -> database(rows, name));
  }

  private void database(CatalogRows rows, String name) {
    rows.add(
        "oid",
        databaseOid(name, context),
        "datname",
        name,
        "datdba",
        10,
        "encoding",
        UTF8,
        "datlocprovider",
        'c',
        "datallowconn",
        true,
        "datconnlimit",
        -1,
        "dattablespace",
        1663,
        "datcollate",
        "C",
        "datctype",
        "C.UTF-8");
  }

  void cursors(CatalogRows rows) {
    for (SessionControl.OpenCursor cursor : context.sessions().cursors()) {
      rows.add(
          "name", cursor.name(),
          "statement", cursor.statement(),
          "is_holdable", cursor.held(),
          "is_scrollable", cursor.scrollable());
    }
  }

  void settings(CatalogRows rows) {
    Map<String, SettingDefinition> settings = new TreeMap<>(SettingDefinition.all());
    settings.forEach((name, definition) -> {
      String shown = context.setting(name);
      String value = Timeouts.includes(name) ? definition.canonical().apply(shown) : shown;
      rows.add(
          "name",
          name,
          "setting",
          value,
          "unit",
          Timeouts.includes(name) ? "ms" : null,
          "short_desc",
          definition.description(),
          "context",
          "user",
          "vartype",
          type(value),
          "source",
          value.equals(definition.defaultValue()) ? "default" : "session",
          "boot_val",
          definition.defaultValue(),
          "reset_val",
          definition.defaultValue());
    });
  }

  private static String type(String value) {
    return value.equals("on") || value.equals("off")
        ? "bool"
        : value.matches("-?\\d+") ? "integer" : "string";
  }

  void timeZones(CatalogRows rows) {
    Instant now = context.statementStart();
    for (String name : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
      ZoneRules rules = ZoneId.of(name).getRules();
      ZoneOffset offset = rules.getOffset(now);
      rows.add(
          "name",
          name,
          "abbrev",
          DateTimeFormatter.ofPattern("zzz", Locale.ROOT).format(now.atZone(ZoneId.of(name))),
          "utc_offset",
          Interval.ofMicros(offset.getTotalSeconds() * 1_000_000L),
          "is_dst",
          rules.isDaylightSavings(now));
    }
  }
}
