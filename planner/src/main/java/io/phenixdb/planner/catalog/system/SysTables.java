package io.phenixdb.planner.catalog.system;

import static io.phenixdb.planner.catalog.system.SystemColumns.bigint;
import static io.phenixdb.planner.catalog.system.SystemColumns.flag;
import static io.phenixdb.planner.catalog.system.SystemColumns.integer;
import static io.phenixdb.planner.catalog.system.SystemColumns.real;
import static io.phenixdb.planner.catalog.system.SystemColumns.text;
import static io.phenixdb.planner.catalog.system.SystemColumns.time;

import io.phenixdb.planner.catalog.system.SystemTable.Column;
import java.util.ArrayList;
import java.util.List;

/**
 * The tables of sys. Those that JDBC's metadata is made of ({@code tables} to {@code type_info})
 * carry JDBC's own codes, so that a driver selects and renames but never computes.
 */
final class SysTables {
  private SysTables() {}

  static List<SystemTable> tables() {
    List<SystemTable> tables = new ArrayList<>(objects());
    tables.addAll(keys());
    tables.addAll(engine());
    tables.addAll(heat());
    tables.addAll(access());
    tables.addAll(tuning());
    tables.addAll(HealthTables.tables());
    return tables;
  }

  private static List<SystemTable> objects() {
    return List.of(
        open(
            "tables",
            text("schema_name"),
            text("table_name"),
            text("table_type"),
            text("remarks"),
            bigint("object_id"),
            bigint("estimated_rows")),
        open(
            "columns",
            text("schema_name"),
            text("table_name"),
            text("column_name"),
            integer("ordinal_position"),
            integer("data_type"),
            text("type_name"),
            integer("column_size"),
            integer("decimal_digits"),
            integer("num_prec_radix"),
            integer("nullable"),
            text("remarks"),
            text("column_def"),
            integer("char_octet_length"),
            text("is_nullable"),
            text("is_autoincrement"),
            text("is_generatedcolumn")),
        open(
            "functions",
            text("function_name"),
            text("function_kind"),
            text("category"),
            text("remarks")),
        open(
            "enum_labels",
            text("type_schema"),
            text("type_name"),
            integer("position"),
            text("label")),
        open(
            "type_info",
            text("type_name"),
            integer("data_type"),
            integer("precision"),
            text("literal_prefix"),
            text("literal_suffix"),
            text("create_params"),
            integer("nullable"),
            flag("case_sensitive"),
            integer("searchable"),
            flag("unsigned_attribute"),
            flag("fixed_prec_scale"),
            flag("auto_increment"),
            text("local_type_name"),
            integer("minimum_scale"),
            integer("maximum_scale"),
            integer("num_prec_radix")));
  }

  private static List<SystemTable> access() {
    return List.of(
        open(
            "roles",
            text("role_name"),
            flag("can_login"),
            flag("is_superuser"),
            flag("can_create_roles"),
            flag("has_password"),
            text("member_of")),
        table(
            "tokens",
            text("token_name"),
            text("role_name"),
            text("parent_name"),
            text("expires_at"),
            text("table_names"),
            text("actions"),
            text("settings"),
            integer("rate")),
        open(
            "privileges",
            text("grantor"),
            text("grantee"),
            text("object_type"),
            text("schema_name"),
            text("object_name"),
            text("privilege"),
            flag("is_grantable")),
        open(
            "policies",
            text("schema_name"),
            text("table_name"),
            text("policy_name"),
            flag("permissive"),
            text("command"),
            text("roles"),
            text("using_condition"),
            text("check_condition")),
        open(
            "row_security",
            text("schema_name"),
            text("table_name"),
            flag("enabled"),
            flag("forced")));
  }

  private static List<SystemTable> keys() {
    return List.of(
        open(
            "indexes",
            text("schema_name"),
            text("index_name"),
            text("table_name"),
            text("index_kind"),
            flag("is_unique"),
            bigint("object_id")),
        open(
            "index_columns",
            text("schema_name"),
            text("table_name"),
            text("index_name"),
            flag("non_unique"),
            integer("index_type"),
            integer("ordinal_position"),
            text("column_name"),
            text("asc_or_desc"),
            bigint("cardinality"),
            text("filter_condition")),
        open(
            "primary_keys",
            text("schema_name"),
            text("table_name"),
            text("column_name"),
            integer("key_seq"),
            text("pk_name")),
        open(
            "foreign_keys",
            text("pk_schema_name"),
            text("pk_table_name"),
            text("pk_column_name"),
            text("fk_schema_name"),
            text("fk_table_name"),
            text("fk_column_name"),
            integer("key_seq"),
            integer("update_rule"),
            integer("delete_rule"),
            text("fk_name"),
            text("pk_name"),
            integer("deferrability")),
        open(
            "vector_indexes",
            text("schema_name"),
            text("index_name"),
            text("table_name"),
            text("column_name"),
            text("method"),
            text("distance"),
            integer("dimension"),
            integer("target_accuracy"),
            text("included_columns"),
            text("options"),
            bigint("entries"),
            bigint("memory_bytes"),
            text("state"),
            real("build_percent"),
            real("measured_accuracy"),
            integer("search_effort"),
            text("gpu")));
  }

  private static List<SystemTable> engine() {
    return List.of(
        open(
            "tiers",
            text("tier"),
            text("schema_name"),
            text("table_name"),
            bigint("row_count"),
            bigint("bytes"),
            integer("segments"),
            bigint("waiting_bytes"),
            real("monthly_cost")),
        table(
            "mirrors",
            text("tier"),
            text("schema_name"),
            text("table_name"),
            text("location"),
            bigint("row_count"),
            bigint("bytes"),
            integer("files"),
            time("as_of"),
            text("problem")),
        table(
            "embeddings",
            text("schema_name"),
            text("table_name"),
            text("column_name"),
            bigint("waiting"),
            bigint("filled"),
            bigint("failures"),
            time("next_try"),
            text("problem")),
        open(
            "encryption",
            flag("encrypted"),
            flag("complete"),
            text("master_key"),
            text("key_location"),
            text("schemas_with_keys")),
        open(
            "nodes",
            text("node_id"),
            text("address"),
            text("role"),
            flag("this_node"),
            bigint("last_log_index")),
        open(
            "continuous_aggregates",
            text("schema_name"),
            text("view_name"),
            text("source_table"),
            flag("additive"),
            text("state"),
            bigint("stale_spans"),
            bigint("lag_millis"),
            time("refreshed_at"),
            bigint("refresh_rows"),
            real("refresh_millis"),
            time("final_before"),
            text("error")),
        table(
            "upkeep_failures",
            text("schema_name"),
            text("table_name"),
            text("task"),
            text("sqlstate"),
            text("error"),
            bigint("attempts"),
            time("failing_since"),
            time("last_attempt")),
        table("dump", bigint("step"), text("statement"), text("rows_query"), text("warning")),
        open(
            "replication",
            text("node_id"),
            text("role"),
            text("state"),
            bigint("stored_index"),
            bigint("applied_index"),
            bigint("lag_entries"),
            bigint("lag_millis"),
            bigint("silent_millis")),
        table(
            "segments",
            text("schema_name"),
            text("table_name"),
            bigint("segment_id"),
            text("tier"),
            bigint("row_count"),
            bigint("deleted_rows"),
            bigint("bytes"),
            text("state"),
            text("codec"),
            time("created_at"),
            text("location")),
        table(
            "sessions",
            bigint("session_id"),
            text("user_name"),
            text("schema_name"),
            text("application_name"),
            text("state"),
            flag("in_transaction"),
            text("isolation"),
            time("connected_at"),
            bigint("statements"),
            time("transaction_started_at"),
            text("waiting_for"),
            time("waiting_since"),
            text("blocked_by")),
        table(
            "statements",
            bigint("session_id"),
            text("user_name"),
            text("statement_text"),
            time("started_at"),
            bigint("elapsed_millis"),
            bigint("rows_done"),
            bigint("rows_total")),
        table(
            "recent_statements",
            bigint("session_id"),
            text("user_name"),
            text("statement_text"),
            time("started_at"),
            bigint("elapsed_micros"),
            text("sql_state"),
            text("message"),
            text("plan")),
        open("metrics", text("name"), text("tags"), text("statistic"), real("metric_value")),
        table(
            "audit",
            bigint("event_number"),
            time("happened_at"),
            text("kind"),
            text("actor"),
            text("detail"),
            text("hash")),
        table(
            "access_events",
            time("happened_at"),
            bigint("elapsed_micros"),
            bigint("session_id"),
            bigint("transaction_id"),
            text("schema_name"),
            text("table_name"),
            bigint("hot_rows"),
            bigint("warm_rows"),
            bigint("cold_rows"),
            text("row_ids")),
        table(
            "learned_edges",
            text("schema_name"),
            text("graph_name"),
            text("edge_table"),
            text("source_key"),
            text("destination_key"),
            real("probability"),
            real("weight"),
            bigint("times_used"),
            time("last_used")),
        open(
            "settings",
            text("name"),
            text("default_setting"),
            text("description"),
            text("setting"),
            text("source"),
            text("system_setting"),
            text("context"),
            flag("pending_restart")));
  }

  private static List<SystemTable> heat() {
    return List.of(
        table(
            "heat_map_segment",
            text("schema_name"),
            text("table_name"),
            bigint("segment_id"),
            text("tier"),
            bigint("row_count"),
            bigint("bytes"),
            bigint("lookups"),
            bigint("scans"),
            time("last_read"),
            text("heat")),
        table(
            "shards",
            integer("shard"),
            real("ring_share"),
            bigint("row_count"),
            bigint("bytes"),
            text("directory"),
            text("leader"),
            text("replicas")),
        table(
            "shard_replicas",
            integer("shard"),
            text("node_id"),
            text("zone_name"),
            text("role"),
            bigint("applied_index"),
            bigint("row_count"),
            bigint("bytes"),
            text("problem")),
        open("shard_settings", text("name"), text("setting"), text("default_setting")),
        open(
            "distributed_tables",
            text("schema_name"),
            text("table_name"),
            text("method"),
            text("distribution_key"),
            text("moving")),
        table(
            "shard_moves",
            text("schema_name"),
            text("table_name"),
            integer("from_shard"),
            integer("to_shard"),
            bigint("row_count"),
            text("reason"),
            time("first_moved_at"),
            time("last_moved_at"),
            text("action"),
            text("from_node"),
            text("to_node"),
            text("failure")),
        table(
            "tier_moves",
            time("moved_at"),
            text("schema_name"),
            text("table_name"),
            text("from_tier"),
            text("to_tier"),
            bigint("row_count"),
            bigint("bytes"),
            text("reason"),
            real("expected_saving"),
            real("observed_saving")),
        table(
            "cache_use",
            text("schema_name"),
            text("table_name"),
            bigint("blocks_hit"),
            bigint("blocks_read")));
  }

  private static List<SystemTable> tuning() {
    return List.of(
        table(
            "advice",
            text("statement"),
            text("reason"),
            real("expected_saving"),
            text("saving_unit"),
            text("schema_name"),
            text("table_name"),
            flag("automatic")),
        table(
            "decisions",
            time("decided_at"),
            text("statement"),
            text("outcome"),
            text("reason"),
            real("millis_without"),
            real("millis_with")));
  }

  static SystemTable table(String name, Column... columns) {
    return new SystemTable(SystemTableDefinitions.SYS, name, List.of(columns));
  }

  /** A table that every role may read. */
  static SystemTable open(String name, Column... columns) {
    return table(name, columns).opened();
  }
}
