package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.setting.ByteSizes;
import io.phenixdb.executor.setting.ReportedSetting;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.setting.Timeouts;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.parser.text.PostgresEncoding;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SettingNames;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneRules;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Rows about the running database: what they say may change from one statement to the next. */
final class ServerRows {

  static final long DATABASE_OID = 5;

  /** BDT is the standard time of Bangladesh. */
  private static final Pattern SUMMER_TIME = Pattern.compile("(?!bdt).*dt|[cemw]es[tz]|br?st");

  private static final Map<String, String> SIZE_UNITS =
      Map.of(
          "work_mem",
          "kB",
          "maintenance_work_mem",
          "kB",
          "temp_file_limit",
          "kB",
          "effective_cache_size",
          "8kB",
          "temp_buffers",
          "8kB",
          "min_parallel_index_scan_size",
          "8kB",
          "min_parallel_table_scan_size",
          "8kB");

  private final ExecutionContext context;

  private final CatalogObjects objects;

  ServerRows(ExecutionContext context, CatalogObjects objects) {
    this.objects = objects;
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

  /** The name of the database with an OID; 3D000 if there is none. */
  static String databaseName(long oid, ExecutionContext context) {
    return context.sessions().databases().stream()
        .filter(name -> databaseOid(name, context) == oid)
        .findAny()
        .orElseThrow(() ->
            new DatabaseException(
                SqlState.INVALID_CATALOG_NAME, "database with OID " + oid + " does not exist"));
  }

  /** The databases of the server. Only the session's own shows its owner and privileges. */
  void databases(CatalogRows rows) {
    context.sessions().databases().forEach(name -> database(rows, name));
  }

  private void database(CatalogRows rows, String name) {
    SecuredObject owned =
        name.equals(context.catalogName()) ? AccessControl.DEFAULT_USAGE.object() : null;
    rows.add(
        "oid",
        databaseOid(name, context),
        "datname",
        name,
        "datdba",
        objects.principals().ownerOid(owned),
        "datacl",
        owned == null
            ? null
            : AccessLists.ofDatabase(
                objects.catalog().access(), name, objects.principals().owner(owned)),
        "encoding",
        PostgresEncoding.UTF8.number(),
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

  void preparedStatements(CatalogRows rows, TypeNames types) {
    for (SessionControl.Prepared each : context.sessions().preparedStatements()) {
      rows.add(
          "name", each.name(),
          "statement", each.statement(),
          "prepare_time", 1000 * each.time().toEpochMilli(),
          "parameter_types", each.types().stream().map(type -> typeName(type, types)).toList(),
          "from_sql", each.fromSql());
    }
  }

  private static String typeName(String oidOrSql, TypeNames types) {
    Long oid = oidOrSql.matches("\\d+") ? Long.valueOf(oidOrSql) : types.find(oidOrSql);
    return oid != null && types.text(oid, PostgresType.NO_MODIFIER) instanceof String name
        ? name
        : oidOrSql;
  }

  void settings(CatalogRows rows) {
    Map<String, SettingDefinition> settings = new TreeMap<>(SettingDefinition.all());
    settings.forEach((name, definition) -> {
      String shown = context.setting(name);
      String value = Timeouts.includes(name) ? definition.canonical().apply(shown) : shown;
      String unit = Timeouts.includes(name) ? "ms" : SIZE_UNITS.get(name);
      rows.add(
          "name",
          SettingNames.ofPostgres(name),
          "setting",
          inUnit(name, value),
          "unit",
          unit,
          "sourceline",
          null,
          "short_desc",
          definition.description(),
          "category",
          SettingCategories.of(name),
          "context",
          ReportedSetting.named(name) == null ? "user" : "internal",
          "vartype",
          type(name, inUnit(name, value)),
          "source",
          value.equals(definition.defaultValue()) || ReportedSetting.named(name) != null
              ? "default"
              : "session",
          "boot_val",
          inUnit(name, definition.defaultValue()),
          "reset_val",
          inUnit(name, definition.defaultValue()));
    });
    ofServer(rows, "max_connections", "Connections open at a time.", "sighup");
    ofServer(rows, "port", "The port that the server listens on.", "postmaster");
  }

  private void ofServer(CatalogRows rows, String name, String description, String when) {
    if (context.sessions().hasServerSetting(name)) {
      String limit = context.setting(name);
      rows.add(
          "name",
          name,
          "setting",
          limit,
          "category",
          SettingCategories.of(name),
          "short_desc",
          description,
          "context",
          when,
          "vartype",
          "integer",
          "source",
          "default",
          "sourceline",
          null,
          "reset_val",
          limit);
    }
  }

  /** A size is a number of its units, so that clients can compute with it. */
  private static String inUnit(String name, String value) {
    return SIZE_UNITS.get(name) instanceof String unit && value.matches("\\d{1,6}[kMGT]B")
        ? Long.toString(ByteSizes.parse(value) / (unit.equals("kB") ? 1024 : 8192))
        : value;
  }

  private static String type(String name, String value) {
    return value.equals("on") || value.equals("off")
        ? "bool"
        : value.matches("-?\\d+")
            ? "integer"
            : value.matches("\\d+\\.\\d+") && !name.equals("server_version") ? "real" : "string";
  }

  static void zoneAbbreviations(CatalogRows rows) {
    new TreeMap<>(TimeZones.abbreviations())
        .forEach((name, offset) ->
            rows.add(
                "abbrev", name.toUpperCase(Locale.ROOT),
                "utc_offset", Interval.ofMicros(offset.getTotalSeconds() * 1_000_000L),
                "is_dst", SUMMER_TIME.matcher(name).matches()));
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
          DateTimeFormatter.ofPattern("zzz", Locale.US)
              .format(now.atZone(ZoneId.of(name)))
              .replaceAll("^GMT(?=[+-])|:(00)?", ""),
          "utc_offset",
          Interval.ofMicros(offset.getTotalSeconds() * 1_000_000L),
          "is_dst",
          rules.isDaylightSavings(now));
    }
  }
}
