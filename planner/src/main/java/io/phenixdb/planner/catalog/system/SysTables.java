package io.phenixdb.planner.catalog.system;

import java.util.List;

/**
 * The tables of sys. Those that JDBC's metadata is made of ({@code tables} to {@code type_info})
 * carry JDBC's own codes, so that a driver selects and renames but never computes.
 */
final class SysTables {
  private static final String OBJECTS =
      """
      tables open: schema_name text, table_name text, table_type text, remarks text,
        object_id int8, estimated_rows int8
      columns open: schema_name text, table_name text, column_name text, ordinal_position int4,
        data_type int4, type_name text, column_size int4, decimal_digits int4,
        num_prec_radix int4, nullable int4, remarks text, column_def text, char_octet_length int4,
        is_nullable text, is_autoincrement text, is_generatedcolumn text
      functions open: function_name text, function_kind text, category text, remarks text
      enum_labels open: type_schema text, type_name text, position int4, label text
      type_info open: type_name text, data_type int4, precision int4, literal_prefix text,
        literal_suffix text, create_params text, nullable int4, case_sensitive bool,
        searchable int4, unsigned_attribute bool, fixed_prec_scale bool, auto_increment bool,
        local_type_name text, minimum_scale int4, maximum_scale int4, num_prec_radix int4
      """;

  private static final String KEYS =
      """
      indexes open: schema_name text, index_name text, table_name text, index_kind text,
        is_unique bool, object_id int8
      index_columns open: schema_name text, table_name text, index_name text, non_unique bool,
        index_type int4, ordinal_position int4, column_name text, asc_or_desc text,
        cardinality int8, filter_condition text
      primary_keys open: schema_name text, table_name text, column_name text, key_seq int4,
        pk_name text
      foreign_keys open: pk_schema_name text, pk_table_name text, pk_column_name text,
        fk_schema_name text, fk_table_name text, fk_column_name text, key_seq int4,
        update_rule int4, delete_rule int4, fk_name text, pk_name text, deferrability int4
      vector_indexes open: schema_name text, index_name text, table_name text, column_name text,
        method text, distance text, dimension int4, target_accuracy int4, included_columns text,
        options text, entries int8, memory_bytes int8, state text, build_percent float8,
        measured_accuracy float8, search_effort int4, gpu text
      """;

  private static final String ENGINE =
      """
      tiers open: tier text, schema_name text, table_name text, row_count int8, bytes int8,
        segments int4, waiting_bytes int8, monthly_cost float8
      mirrors: tier text, schema_name text, table_name text, location text, row_count int8,
        bytes int8, files int4, as_of timestamp, problem text
      embeddings: schema_name text, table_name text, column_name text, waiting int8, filled int8,
        failures int8, next_try timestamp, problem text
      encryption open: encrypted bool, complete bool, master_key text, key_location text,
        schemas_with_keys text
      nodes open: node_id text, address text, role text, this_node bool, last_log_index int8
      continuous_aggregates open: schema_name text, view_name text, source_table text,
        additive bool, state text, stale_spans int8, lag_millis int8, refreshed_at timestamp,
        refresh_rows int8, refresh_millis float8, final_before timestamp, error text,
        late_rows int8
      upkeep_failures: schema_name text, table_name text, task text, sqlstate text, error text,
        attempts int8, failing_since timestamp, last_attempt timestamp
      dump: step int8, statement text, rows_query text, warning text
      replication open: node_id text, role text, state text, stored_index int8,
        applied_index int8, lag_entries int8, lag_millis int8, silent_millis int8
      segments: schema_name text, table_name text, segment_id int8, tier text, row_count int8,
        deleted_rows int8, bytes int8, state text, codec text, created_at timestamp, location text
      sessions: session_id int8, user_name text, schema_name text, application_name text,
        state text, in_transaction bool, isolation text, connected_at timestamp, statements int8,
        transaction_started_at timestamp, waiting_for text, waiting_since timestamp,
        blocked_by text
      statements: session_id int8, user_name text, statement_text text, started_at timestamp,
        elapsed_millis int8, rows_done int8, rows_total int8
      recent_statements: session_id int8, user_name text, statement_text text,
        started_at timestamp, elapsed_micros int8, sql_state text, message text, plan text
      metrics open: name text, tags text, statistic text, metric_value float8
      audit: event_number int8, happened_at timestamp, kind text, actor text, detail text,
        hash text, database_name text
      access_events: happened_at timestamp, elapsed_micros int8, session_id int8,
        transaction_id int8, schema_name text, table_name text, hot_rows int8, warm_rows int8,
        cold_rows int8, row_ids text
      learned_edges: schema_name text, graph_name text, edge_table text, source_key text,
        destination_key text, probability float8, weight float8, times_used int8,
        last_used timestamp, is_shortcut bool
      settings open: name text, default_setting text, description text, setting text, source text,
        system_setting text, context text, pending_restart bool
      """;

  private static final String HEAT =
      """
      heat_map_segment: schema_name text, table_name text, segment_id int8, tier text,
        row_count int8, bytes int8, lookups int8, scans int8, last_read timestamp, heat text
      shards: shard int4, ring_share float8, row_count int8, bytes int8, directory text,
        leader text, replicas text, shard_group int4
      shard_replicas: shard int4, node_id text, zone_name text, role text, applied_index int8,
        row_count int8, bytes int8, problem text, shard_group int4
      shard_settings open: name text, setting text, default_setting text
      distributed_tables open: schema_name text, table_name text, method text,
        distribution_key text, moving text
      shard_moves: schema_name text, table_name text, from_shard int4, to_shard int4,
        row_count int8, reason text, first_moved_at timestamp, last_moved_at timestamp,
        action text, from_node text, to_node text, failure text
      tier_moves: moved_at timestamp, schema_name text, table_name text, from_tier text,
        to_tier text, row_count int8, bytes int8, reason text, expected_saving float8,
        observed_saving float8
      cache_use: schema_name text, table_name text, blocks_hit int8, blocks_read int8
      """;

  private static final String ACCESS =
      """
      roles open: role_name text, can_login bool, is_superuser bool, can_create_roles bool,
        has_password bool, member_of text
      tokens: token_name text, role_name text, parent_name text, expires_at text,
        table_names text, actions text, settings text, rate int4
      privileges open: grantor text, grantee text, object_type text, schema_name text,
        object_name text, privilege text, is_grantable bool
      policies open: schema_name text, table_name text, policy_name text, permissive bool,
        command text, roles text, using_condition text, check_condition text
      row_security open: schema_name text, table_name text, enabled bool, forced bool
      """;

  private static final String TUNING =
      """
      advice: statement text, reason text, expected_saving float8, saving_unit text,
        schema_name text, table_name text, automatic bool
      plan_coverage: kind text, name text, times int8
      decisions: decided_at timestamp, statement text, outcome text, reason text,
        millis_without float8, millis_with float8, undo text
      """;

  private static final String HEALTH =
      """
      segment_health: schema_name text, table_name text, segment_id int8, tier text,
        column_name text, codec text, value_count int8, bytes int8, bits_per_value float8,
        entropy_bits float8, compression_ratio float8
      table_health: schema_name text, table_name text, bytes int8, compression_ratio float8,
        unread_rows int8, unread_bytes int8, filter_column text, filtered_scans int8,
        expected_saving float8, advice text
      vector_health: schema_name text, table_name text, column_name text, index_name text,
        drift float8, drifted bool, recall float8, near_duplicates float8, warning text,
        baseline text, mixed_models bool, search_recall float8, checked_searches int4
      tenant_drift: schema_name text, table_name text, column_name text, tenant text,
        row_count int8, drift float8, drifted bool, mixed_models bool, warning text
      """;

  private static final String COSTS =
      """
      costs: schema_name text, role_name text, memory_bytes int8, disk_bytes int8,
        object_store_bytes int8, requests_per_hour float8, cpu_cores float8, hourly_cost float8,
        forecast_bytes int8, forecast_hourly_cost float8, disk_full_at timestamp, watts float8,
        energy_source text
      tenant_costs: schema_name text, table_name text, tenant text, row_count int8,
        memory_bytes int8, disk_bytes int8, object_store_bytes int8, cpu_cores float8,
        hourly_cost float8
      cost_forecast: as_of timestamp, kind text, memory_bytes int8, disk_bytes int8,
        object_store_bytes int8, disk_free_bytes int8, hourly_cost float8
      tier_prices open: tier text, hourly_price_per_gib float8, price_per_read float8,
        read_millis float8
      placement: goal text, hourly_cost float8, read_millis float8, feasible bool,
        table_name text, tier text, target text, row_count int8, bytes int8
      hardware: name text, value text, effect text
      memory: consumer text, bytes int8, when_short text
      """;

  private SysTables() {}

  static List<SystemTable> tables() {
    return TableDeclarations.read(
        SystemTableDefinitions.SYS,
        OBJECTS + KEYS + ENGINE + HEAT + ACCESS + TUNING + HEALTH + COSTS);
  }
}
