package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.expression.CatalogCalls;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.system.directory.RowEstimates;
import io.phenixdb.executor.system.directory.ViewColumns;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables of pg_catalog, and the functions about what they list. Thread-safe.
 *
 * <p>A scan produces the rows of the objects that its keys lead to. Rows are cached for the
 * versions of the catalog that were used last, including those of open transactions.
 */
public final class PostgresCatalog {
  /** Tables about what the database does not have. */
  private static final Set<String> WITHOUT_ROWS =
      Set.of(
          "pg_amop",
          "pg_amproc",
          "pg_conversion",
          "pg_event_trigger",
          "pg_init_privs",
          "pg_largeobject",
          "pg_largeobject_metadata",
          "pg_opfamily",
          "pg_parameter_acl",
          "pg_publication_namespace",
          "pg_rules",
          "pg_seclabel",
          "pg_seclabels",
          "pg_shdepend",
          "pg_shdescription",
          "pg_shseclabel",
          "pg_statistic_ext",
          "pg_subscription",
          "pg_transform",
          "pg_ts_config",
          "pg_ts_config_map",
          "pg_ts_dict",
          "pg_ts_parser",
          "pg_ts_template",
          "pg_replication_origin",
          "pg_replication_origin_status",
          "pg_stat_progress_analyze",
          "pg_stat_progress_cluster",
          "pg_stat_progress_vacuum",
          "pg_statio_sys_indexes",
          "pg_statio_sys_sequences",
          "pg_statio_sys_tables",
          "pg_statistic_ext_data",
          "pg_stats_ext",
          "pg_stat_replication_slots",
          "pg_stat_slru",
          "pg_stat_subscription",
          "pg_stat_subscription_stats",
          "pg_stat_sys_indexes",
          "pg_stat_sys_tables",
          "pg_stat_user_functions",
          "pg_stat_wal_receiver",
          "pg_subscription_rel");

  private static final int KEPT_VERSIONS = 4;

  private final StorageEngine engine;
  private final SessionRegistry sessions;
  private final StatementStatistics statements;
  private final DatabaseCounters counters;
  private final TableStatistics samples;
  private final RegisteredFunctions functions;
  private final ViewColumns viewColumns;
  private final PartitionShares shares;

  /** Most recently used first; guarded by itself. */
  private final Deque<CatalogCache> recent = new ArrayDeque<>();

  private final Map<String, IndexedRows> builtInRows = new ConcurrentHashMap<>();

  /**
   * The catalog of an engine's database.
   *
   * @param sessions those of the database
   * @param viewColumns tells the columns of views
   */
  public PostgresCatalog(
      StorageEngine engine,
      SessionRegistry sessions,
      StatementStatistics statements,
      DatabaseCounters counters,
      TableStatistics samples,
      RegisteredFunctions functions,
      ViewColumns viewColumns,
      RowEstimates estimates) {
    this.shares = new PartitionShares(samples, estimates);
    this.functions = functions;
    this.samples = samples;
    this.counters = counters;
    this.engine = engine;
    this.sessions = sessions;
    this.statements = statements;
    this.viewColumns = viewColumns;
  }

  @SuppressWarnings("ReferenceEquality")
  private CatalogCache cache(ExecutionContext context) {
    Catalog catalog = context.transaction().catalog();
    long version = functions.version();
    synchronized (recent) {
      CatalogCache cache =
          recent.stream()
              .filter(
                  each -> each.directory.catalog() == catalog && each.functionsVersion == version)
              .findFirst()
              .orElseGet(
                  () -> new CatalogCache((CatalogVersion) catalog, version, recent.peekFirst()));
      recent.remove(cache);
      recent.addFirst(cache);
      if (recent.size() > KEPT_VERSIONS) {
        recent.removeLast();
      }
      return cache;
    }
  }

  private CatalogObjects objects(CatalogCache cache, ExecutionContext context) {
    AccessControl access = cache.directory.catalog().access();
    String user = context.sessionUser();
    Principals principals =
        access.role(user) == null && access.isSuperuser(context.sessions().rightsOf(user))
            ? cache.principals.withFounder(access.founderFor(user))
            : cache.principals;
    return new CatalogObjects(
        cache, principals, view -> viewColumns.of(view, cache.directory.catalog(), context));
  }

  /** The objects of the catalog that a statement sees. */
  public CatalogObjects objects(ExecutionContext context) {
    return objects(cache(context), context);
  }

  private Sizes sizes(CatalogObjects objects, ExecutionContext context) {
    return new Sizes(engine, objects, shares, context);
  }

  /** The functions for one statement. */
  public CatalogCalls calls(ExecutionContext context) {
    CatalogObjects objects = objects(cache(context), context);
    return new FunctionCalls(
        objects,
        sizes(objects, context),
        context,
        engine.members().isEmpty() || engine.mayWrite()
            ? null
            : Long.valueOf(
                1000 * CommitTimestamp.millis(context.transaction().snapshotTimestamp())),
        new SlotRows(engine, sessions, context),
        new StatementRows(objects, statements, context),
        new StatisticValues((view, keys) -> read(view, keys, context)));
  }

  /** Some columns of at least the rows of a table that have some keys. */
  public List<Batch> read(
      SystemTable table,
      int[] columns,
      Set<Integer> needed,
      Map<Integer, ScanKeys> keys,
      ExecutionContext context) {
    Stream<Batch> rows = read(table, keys, context).stream();
    CatalogObjects objects = objects(context);
    if (table.name().equals("pg_class") && !SchemaNames.of(context, objects.catalog()).forDump()) {
      rows = rows.map(batch -> sizes(objects, context).fill(table, batch, needed));
    }
    return rows.map(batch -> batch.project(columns)).toList();
  }

  private List<Batch> read(
      SystemTable table, Map<Integer, ScanKeys> keys, ExecutionContext context) {
    CatalogCache cache = cache(context);
    CatalogObjects objects = objects(cache, context);
    SchemaNames schemas = SchemaNames.of(context, objects.catalog());
    Coverage coverage = new KeyResolver(objects, schemas).coverage(table, keys);
    Consumer<CatalogRows> changing = changing(table.name(), objects, schemas, context);
    if (changing != null) {
      return rows(table, new Listing(objects, coverage), changing).select(Map.of());
    }
    Function<Coverage, IndexedRows> produce =
        part -> rows(table, new Listing(objects, part), lasting(table.name(), objects, schemas));
    List<Batch> found = new ArrayList<>();
    if (coverage instanceof Coverage.Some) {
      found.addAll(
          builtInRows
              .computeIfAbsent(table.name(), _ -> produce.apply(new Coverage.BuiltIn()))
              .select(keys));
    }
    found.addAll(
        cache
            .rows(table.name(), objects.founder(), schemas, coverage, () -> produce.apply(coverage))
            .select(keys));
    ExtensionRows extensions = new ExtensionRows(objects, schemas);
    if (table.name().equals("pg_description")
        && (!(keys.get(table.columnOrdinal("objoid")) instanceof ScanKeys.Numbers oids)
            || extensions.mayHave(oids.values()))) {
      found.addAll(
          rows(table, new Listing(objects, coverage), extensions::descriptions).select(keys));
    }
    if (table.name().equals("pg_type")) {
      found.addAll(typesOfExtensions(table, keys, objects, schemas));
    }
    if (table.name().equals("pg_proc")) {
      if (!schemas.forDump()) {
        found.addAll(
            builtInRows
                .computeIfAbsent(
                    "built-in functions",
                    _ -> rows(table, new Listing(objects, coverage), BuiltInFunctions::addTo))
                .select(keys));
      }
      Consumer<CatalogRows> java = rows -> JavaFunctionRows.addTo(rows, functions.all());
      found.addAll(rows(table, new Listing(objects, coverage), java).select(keys));
    }
    return found;
  }

  /**
   * Their schema depends on all definitions, which are read only if a scan can find such a type.
   */
  private List<Batch> typesOfExtensions(
      SystemTable table, Map<Integer, ScanKeys> keys, CatalogObjects objects, SchemaNames schemas) {
    TypeRows types = new TypeRows(objects, schemas);
    Listing none = new Listing(objects, new Coverage.BuiltIn());
    IndexedRows possible =
        builtInRows.computeIfAbsent(
            "types of extensions",
            _ ->
                rows(
                    table,
                    none,
                    rows -> {
                      types.ofExtensions(rows, _ -> true);
                      types.ofExtensions(rows, _ -> false);
                    }));
    return possible.select(keys).isEmpty()
        ? List.of()
        : rows(
                table,
                none,
                rows -> types.ofExtensions(rows, new ExtensionRows(objects, schemas)::isInstalled))
            .select(keys);
  }

  private static IndexedRows rows(
      SystemTable table, Listing wanted, Consumer<CatalogRows> producer) {
    CatalogRows rows = new CatalogRows(table, wanted);
    producer.accept(rows);
    return rows.build();
  }

  private @Nullable Consumer<CatalogRows> changing(
      String table, CatalogObjects objects, SchemaNames schemas, ExecutionContext context) {
    ServerRows rows = new ServerRows(context, objects);
    StatisticsRows statistics =
        new StatisticsRows(
            engine, sessions, statements, counters, schemas, sizes(objects, context), context);
    return switch (table) {
      case "pg_database" -> rows::databases;
      case "pg_settings" -> rows::settings;
      case "pg_db_role_setting" ->
          listed -> new RoleRows(objects, schemas).settings(listed, context);
      case "pg_prepared_statements" ->
          listed -> rows.preparedStatements(listed, new TypeNames(objects, schemas));
      case "pg_prepared_xacts" -> new PreparedTransactionRows(engine, context)::add;
      case "pg_stat_ssl" -> new ActivityRows(objects, sessions, context)::tls;
      case "pg_cursors" -> rows::cursors;
      case "pg_sequences" -> listed -> new ListedRows(objects, schemas).sequences(listed, context);
      case "pg_stat_activity" -> new ActivityRows(objects, sessions, context)::activity;
      case "pg_stat_statements" -> new StatementRows(objects, statements, context)::statements;
      case "pg_stat_progress_create_index" ->
          new ActivityRows(objects, sessions, context)::indexBuilds;
      case "pg_stat_statements_info" -> new StatementRows(objects, statements, context)::info;
      case "pg_stat_replication" ->
          listed -> {
            new ReplicationRows(engine, context).replication(listed);
            new SlotRows(engine, sessions, context).streams(listed);
          };
      case "pg_replication_slots" -> new SlotRows(engine, sessions, context)::slots;
      case "pg_publication" -> new PublicationRows(objects, schemas)::publications;
      case "pg_publication_rel" -> new PublicationRows(objects, schemas)::members;
      case "pg_publication_tables" -> new PublicationRows(objects, schemas)::tables;
      case "pg_locks" -> new LockRows(sessions, context)::locks;
      case "pg_stat_user_tables", "pg_stat_all_tables" -> statistics::tables;
      case "pg_statio_user_tables", "pg_statio_all_tables" -> statistics::tableInput;
      case "pg_stat_user_indexes", "pg_stat_all_indexes" -> statistics::indexes;
      case "pg_statio_user_indexes", "pg_statio_all_indexes" -> statistics::indexInput;
      case "pg_statio_user_sequences", "pg_statio_all_sequences" -> statistics::sequenceInput;
      case "pg_stats" ->
          new ColumnStatisticsRows(samples, engine.catalog(), schemas, context)::columns;
      case "pg_stat_database" -> statistics::database;
      case "pg_stat_database_conflicts" -> statistics::conflicts;
      case "pg_stat_wal" -> statistics::log;
      case "pg_stat_bgwriter" -> statistics::backgroundWriter;
      case "pg_stat_archiver" -> statistics::archiver;
      case "pg_timezone_names" -> rows::timeZones;
      case "pg_timezone_abbrevs" -> ServerRows::zoneAbbreviations;
      case "pg_stat_gssapi" -> new ActivityRows(objects, sessions, context)::gssapi;
      case "pg_user_mapping", "pg_user_mappings" ->
          mappings ->
              new ForeignRows(objects)
                  .mappings(mappings, context, table.equals("pg_user_mappings"));
      default -> null;
    };
  }

  private static Consumer<CatalogRows> lasting(
      String table, CatalogObjects objects, SchemaNames schemas) {
    RelationRows relations = new RelationRows(objects, schemas);
    DependencyRows dependencies = new DependencyRows(objects, schemas);
    ConstraintRows constraints = new ConstraintRows(objects);
    TypeRows types = new TypeRows(objects, schemas);
    RoleRows roles = new RoleRows(objects, schemas);
    ListedRows listed = new ListedRows(objects, schemas);
    return switch (table) {
      case "pg_class" -> relations::classes;
      case "pg_attribute" -> relations::attributes;
      case "pg_inherits" -> relations::inherits;
      case "pg_partitioned_table" -> relations::partitionedTables;
      case "pg_attrdef" -> relations::defaults;
      case "pg_description" -> rows -> new Descriptions(rows.wanted()).rows(rows);
      case "pg_sequence" -> relations::sequences;
      case "pg_depend" -> dependencies::dependencies;
      case "pg_trigger" -> relations::triggers;
      case "pg_rewrite" -> dependencies::rules;
      case "pg_index" -> constraints::indexes;
      case "pg_constraint" -> constraints::constraints;
      case "pg_policy" -> constraints::policies;
      case "pg_propgraph_element" -> new GraphPartRows(objects)::elements;
      case "pg_propgraph_label" -> GraphPartRows::labels;
      case "pg_propgraph_element_label" -> GraphPartRows::elementLabels;
      case "pg_propgraph_property" -> new GraphPartRows(objects)::properties;
      case "pg_propgraph_label_property" -> new GraphPartRows(objects)::labelProperties;
      case "pg_type" -> types::types;
      case "pg_enum" -> types::labels;
      case "pg_range" -> TypeRows::ranges;
      case "pg_proc" -> types::functions;
      case "pg_aggregate" -> types::aggregates;
      case "pg_collation" -> types::collations;
      case "pg_language" -> TypeRows::languages;
      case "pg_operator" -> OperatorRows::operators;
      case "pg_cast" -> OperatorRows::casts;
      case "pg_am" -> AccessMethods::methods;
      case "pg_opclass" -> AccessMethods::classes;
      case "pg_namespace" -> roles::namespaces;
      case "pg_roles" -> roles::roles;
      case "pg_authid" -> roles::rolesWithSecrets;
      case "pg_user" -> roles::users;
      case "pg_shadow" -> roles::usersWithSecrets;
      case "pg_default_acl" -> roles::defaultPrivileges;
      case "pg_group" -> roles::groups;
      case "pg_auth_members" -> roles::memberships;
      case "pg_tables" -> listed::tables;
      case "pg_views" -> listed::views;
      case "pg_matviews" -> listed::materializedViews;
      case "pg_indexes" -> listed::indexes;
      case "pg_policies" -> listed::policies;
      case "pg_foreign_data_wrapper" -> new ForeignRows(objects)::wrappers;
      case "pg_foreign_server" -> new ForeignRows(objects)::servers;
      case "pg_foreign_table" -> new ForeignRows(objects)::tables;
      case "pg_tablespace" -> PostgresCatalog::tablespaces;
      case "pg_extension" -> new ExtensionRows(objects, schemas)::installed;
      case "pg_available_extension_versions" -> new ExtensionRows(objects, schemas)::versions;
      case "pg_available_extensions" -> new ExtensionRows(objects, schemas)::available;
      default -> {
        if (!WITHOUT_ROWS.contains(table)) {
          throw new IllegalStateException("nothing produces the rows of " + table);
        }
        yield rows -> {};
      }
    };
  }

  private static void tablespaces(CatalogRows rows) {
    rows.add("oid", 1663, "spcname", "pg_default", "spcowner", 10);
  }
}
