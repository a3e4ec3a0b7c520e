package io.phenixdb.executor.system;

import com.google.common.base.Suppliers;
import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.command.embedding.FillStatus;
import io.phenixdb.executor.command.time.BackgroundRefresh;
import io.phenixdb.executor.expression.CatalogCalls;
import io.phenixdb.executor.file.mirror.TierMirrors;
import io.phenixdb.executor.monitor.Monitor;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.executor.operator.SystemTables;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.system.directory.RowEstimates;
import io.phenixdb.executor.system.directory.ViewColumns;
import io.phenixdb.executor.system.postgres.DatabaseCounters;
import io.phenixdb.executor.system.postgres.PostgresCatalog;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.MemoryPool;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Finds the producer of each system table and runs it. Thread-safe. */
public final class SystemTableProvider implements SystemTables {
  private final StorageEngine engine;
  private final PostgresCatalog postgres;
  private final DatabaseCounters counters;
  private final Map<QualifiedName, SystemRows> registered = new HashMap<>();

  /** Fills {@link #registered} when the first system table is read. Most programs read none. */
  private final Supplier<Map<QualifiedName, SystemRows>> producers;

  /** Producers over an engine, its sessions and its meters. */
  public SystemTableProvider(
      StorageEngine engine,
      SessionRegistry sessions,
      StatementStatistics statements,
      TableStatistics samples,
      TuningRows tuning,
      Monitor monitor,
      MeterRegistry meters,
      SystemSettings settings,
      TierMirrors mirrors,
      BackgroundRefresh refreshes,
      Supplier<List<FillStatus>> embeddings,
      RegisteredFunctions functions,
      ViewColumns columnsOfViews,
      RowEstimates estimates) {
    KeptViewColumns viewColumns = new KeptViewColumns(columnsOfViews, functions);
    this.engine = engine;
    this.counters = new DatabaseCounters(engine, meters, statements.resetMillis());
    sessions.publishStatistics(() -> counters.ofDatabase(sessions, statements));
    this.postgres =
        new PostgresCatalog(
            engine, sessions, statements, counters, samples, functions, viewColumns::of, estimates);
    this.producers =
        Suppliers.memoize(() -> {
          informationSchema(new InformationSchemaRows(viewColumns));
          for (String table : List.of("column_privileges", "role_column_grants")) {
            standard(table, (reading, sink) -> GrantRows.columns(reading, sink, viewColumns));
          }
          standard(
              "column_udt_usage",
              (reading, sink) -> UsageRows.columnTypes(reading, sink, viewColumns));
          standard(
              "data_type_privileges",
              (reading, sink) -> DataTypeRows.descriptors(reading, sink, viewColumns));
          graphs(new GraphPropertyRows(columnsOfViews));
          objects(new ObjectRows(viewColumns), new IndexRows(engine));
          engine(new EngineRows(engine, sessions, meters, mirrors));
          own("embeddings", new EmbeddingRows(embeddings)::embeddings);
          heat(new HeatRows(engine));
          shards(new ShardRows(engine));
          ReplicationRows replication = new ReplicationRows(engine);
          own("nodes", replication::nodes);
          own("replication", replication::replication);
          own("continuous_aggregates", new AggregateRows(refreshes)::continuousAggregates);
          own("upkeep_failures", new UpkeepRows(engine)::failures);
          own("advice", tuning::advice);
          own("decisions", tuning::decisions);
          own("plan_coverage", (reading, sink) -> tuning.planCoverage(sink));
          health(new HealthRows(engine), new CostRows(monitor));
          own(
              "functions",
              (reading, sink) -> {
                ReferenceRows.functions(reading, sink);
                ReferenceRows.javaFunctions(functions.all(), sink);
              });
          own("dump", (reading, sink) -> DumpRows.steps(reading, sink, engine.learning()));
          own("settings", new SettingRows(settings)::settings);
          return Map.copyOf(registered);
        });
  }

  private void graphs(GraphPropertyRows properties) {
    standard("property_graphs", GraphRows::graphs);
    standard("pg_element_tables", GraphRows::elementTables);
    standard("pg_element_table_key_columns", GraphRows::keyColumns);
    standard("pg_edge_table_components", GraphRows::edgeComponents);
    standard("pg_element_table_labels", GraphRows::tableLabels);
    standard("pg_labels", GraphRows::labels);
    standard("pg_properties", GraphPropertyRows::properties);
    standard("pg_element_table_properties", GraphPropertyRows::tableProperties);
    standard("pg_label_properties", GraphPropertyRows::labelProperties);
    standard("pg_property_data_types", properties::dataTypes);
    standard("pg_property_graph_privileges", GrantRows::graphs);
  }

  private void informationSchema(InformationSchemaRows rows) {
    standard("schemata", rows::schemata);
    standard("tables", rows::tables);
    standard("columns", rows::columns);
    standard("views", rows::views);
    standard("sequences", rows::sequences);
    standard("table_constraints", ConstraintRows::tableConstraints);
    standard("key_column_usage", ConstraintRows::keyColumnUsage);
    standard("referential_constraints", ConstraintRows::referentialConstraints);
    standard("check_constraints", ConstraintRows::checkConstraints);
    standard("constraint_column_usage", ConstraintRows::columnUsage);
    standard("constraint_table_usage", ConstraintRows::tableUsage);
    standard("routines", RoutineRows::routines);
    standard("parameters", RoutineRows::parameters);
    standard("triggered_update_columns", UsageRows::triggeredColumns);
    standard("attributes", DataTypeRows::attributes);
    standard("element_types", DataTypeRows::elementTypes);
    standard("user_defined_types", DataTypeRows::userTypes);
    standard("collations", DataTypeRows::collations);
    standard("character_sets", DataTypeRows::characterSets);
    standard("column_domain_usage", UsageRows::columnDomains);
    standard("view_table_usage", UsageRows::viewTables);
    standard("column_column_usage", UsageRows::generatingColumns);
    standard("view_column_usage", UsageRows::viewColumns);
    standard("view_routine_usage", UsageRows::viewRoutines);
    standard("domain_udt_usage", UsageRows::domainTypes);
    standard("routine_table_usage", RoutineUsageRows::tables);
    standard("routine_column_usage", RoutineUsageRows::columns);
    standard("routine_sequence_usage", RoutineUsageRows::sequences);
    standard("routine_routine_usage", RoutineUsageRows::routines);
    standard("check_constraint_routine_usage", RoutineUsageRows::checks);
    standard("collation_character_set_applicability", DataTypeRows::collationCharacterSets);
    standard("udt_privileges", GrantRows::types);
    standard("role_udt_grants", GrantRows::types);
    standard("user_mapping_options", ForeignObjectRows::mappingOptions);
    // The only wrapper has no options.
    standard("foreign_data_wrapper_options", (_, _) -> {});
    standard("routine_privileges", GrantRows::routines);
    standard("role_routine_grants", GrantRows::routines);
    standard("usage_privileges", GrantRows::usage);
    standard("role_usage_grants", GrantRows::usage);
    standard("information_schema_catalog_name", (reading, sink) -> sink.add(reading.database()));
    standard("triggers", RoutineRows::triggers);
    standard("table_privileges", GrantRows::tables);
    standard("role_table_grants", GrantRows::tables);
    standard("foreign_data_wrappers", ForeignObjectRows::wrappers);
    standard("column_options", ForeignObjectRows::columnOptions);
    standard("foreign_servers", ForeignObjectRows::servers);
    standard("foreign_server_options", ForeignObjectRows::serverOptions);
    standard("user_mappings", ForeignObjectRows::mappings);
    standard("foreign_tables", ForeignObjectRows::tables);
    standard("foreign_table_options", ForeignObjectRows::tableOptions);
    standard("enabled_roles", RoutineRows::enabledRoles);
    standard(
        "applicable_roles", (reading, sink) -> RoutineRows.applicableRoles(reading, sink, false));
    standard(
        "administrable_role_authorizations",
        (reading, sink) -> RoutineRows.applicableRoles(reading, sink, true));
    standard("domains", InformationSchemaRows::domains);
    standard("domain_constraints", ConstraintRows::domainConstraints);
  }

  private void objects(ObjectRows objects, IndexRows indexes) {
    own("tables", objects::tables);
    own("columns", objects::columns);
    own("indexes", indexes::indexes);
    own("index_columns", indexes::indexColumns);
    own("vector_indexes", indexes::vectorIndexes);
    own("primary_keys", ConstraintRows::primaryKeys);
    own("foreign_keys", ConstraintRows::foreignKeys);
    own("type_info", ReferenceRows::types);
    own("enum_labels", ReferenceRows::labels);
    own("roles", RoleRows::roles);
    own("tokens", RoleRows::tokens);
    own("privileges", RoleRows::privileges);
    own("policies", RoleRows::policies);
    own("row_security", RoleRows::rowSecurity);
    own("learned_edges", GraphRows::learnedEdges);
  }

  private void engine(EngineRows rows) {
    own("tiers", rows::tiers);
    own("mirrors", rows::mirrors);
    own("encryption", rows::encryption);
    own("segments", rows::segments);
    own("sessions", rows::sessions);
    own("statements", rows::statements);
    own("recent_statements", rows::recentStatements);
    own("metrics", rows::metrics);
    own("audit", rows::audit);
    own("access_events", rows::accessEvents);
  }

  private void shards(ShardRows rows) {
    own("shards", rows::shards);
    own("distributed_tables", rows::tables);
    own("shard_moves", rows::moves);
    own("shard_replicas", rows::replicas);
    own("shard_settings", rows::settings);
  }

  private void heat(HeatRows rows) {
    own("heat_map_segment", rows::segments);
    own("tier_moves", rows::moves);
    own("cache_use", rows::cacheUse);
  }

  private void health(HealthRows health, CostRows costs) {
    own("segment_health", health::segments);
    own("table_health", health::tables);
    own("vector_health", health::vectors);
    own("tenant_drift", health::tenantDrift);
    own("costs", costs::costs);
    own("tenant_costs", costs::tenants);
    own("cost_forecast", costs::forecast);
    own("tier_prices", costs::tierPrices);
    own("placement", (reading, sink) -> costs.placement(sink));
    own("hardware", (reading, sink) -> costs.hardware(sink));
    own("memory", (reading, sink) -> MemoryRows.of(MemoryPool.OF_PROCESS, sink));
  }

  private void standard(String table, SystemRows rows) {
    registered.put(new QualifiedName(SystemTableDefinitions.INFORMATION_SCHEMA, table), rows);
  }

  private void own(String table, SystemRows rows) {
    registered.put(new QualifiedName(SystemTableDefinitions.SYS, table), rows);
  }

  /** The tables that can be read. */
  Set<QualifiedName> tables() {
    return producers.get().keySet();
  }

  @Override
  public EventJournal journal() {
    return engine.journal();
  }

  @Override
  public void countWrites(long tableId, TriggerDefinition.Event event, int rows) {
    counters.add(tableId, event, rows);
  }

  @Override
  public void countAnalysis(long tableId, long millis) {
    counters.analyzed(tableId, millis);
  }

  @Override
  public CatalogCalls catalogCalls(ExecutionContext context) {
    return postgres.calls(context);
  }

  @Override
  public BatchCursor read(
      String schema,
      String table,
      int[] columns,
      Set<Integer> needed,
      Map<Integer, ScanKeys> keys,
      ExecutionContext context) {
    SystemTable definition = SystemTableDefinitions.find(schema, table);
    if (definition != null && schema.equals(SystemTableDefinitions.PG_CATALOG)) {
      return BatchCursor.of(postgres.read(definition, columns, needed, keys, context).iterator());
    }
    SystemRows rows = producers.get().get(new QualifiedName(schema, table));
    if (rows == null || definition == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_TABLE, "there is no system table " + schema + "." + table);
    }
    RowSink sink = new RowSink(definition, needed);
    Map<String, ScanKeys> named = new HashMap<>();
    keys.forEach((column, wanted) -> named.put(definition.columns().get(column).name(), wanted));
    boolean filtered = schema.equals(SystemTableDefinitions.INFORMATION_SCHEMA);
    rows.produce(new Reading(context, named, () -> postgres.objects(context), filtered), sink);

    return BatchCursor.of(sink.batches(columns).iterator());
  }
}
