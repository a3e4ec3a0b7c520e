package io.phenixdb.executor.system.postgres;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The headings under which consoles group the rows of pg_settings. Stateless. */
final class SettingCategories {
  private static final String OWN = "Customized Options";

  /** A line has a category and a pattern of names. The first line that fits counts. */
  private static final List<List<String>> CATEGORIES =
      """
      Query Tuning / Planner Method Configuration: enable_(?!rewrites|external_access|side_effects).*
      Query Tuning / Planner Cost Constants: (?!vacuum).*_cost|effective_cache_size|min_parallel_.*
      Query Tuning / Genetic Query Optimizer: geqo.*
      Query Tuning / Other Planner Options: .*_collapse_limit|constraint_exclusion|jit|plan_cache_mode
      Query Tuning / Other Planner Options: cursor_tuple_fraction|default_statistics_target
      Client Connection Defaults / Shared Library Preloading: shared_preload_libraries
      Client Connection Defaults / Locale and Formatting: lc_(messages|monetary|numeric|time)|.*style
      Client Connection Defaults / Locale and Formatting: timezone.*|client_encoding|extra_float_digits
      Client Connection Defaults / Locale and Formatting: default_text_search_config
      Lock Management: deadlock_timeout
      Client Connection Defaults / Statement Behavior: (default_)?transaction_.*|.*_timeout|xml.*
      Client Connection Defaults / Statement Behavior: default_(table|toast).*|search_path|row_security
      Client Connection Defaults / Statement Behavior: bytea_output|check_function_bodies
      Client Connection Defaults / Statement Behavior: client_min_messages|session_replication_role
      Connections and Authentication / Connection Settings: listen_addresses|port|max_connections
      Connections and Authentication / Authentication: password_encryption
      Connections and Authentication / SSL: ssl
      Preset Options: server_.*|lc_.*|block_size|data_checksums|in_hot_standby|integer_datetimes
      Preset Options: max_(function_args|identifier_length|index_keys)
      Resource Usage / Memory: .*work_mem|temp_buffers|hash_mem_multiplier|max_prepared_transactions
      Resource Usage / Disk: temp_file_limit
      Resource Usage / Cost-Based Vacuum Delay: vacuum_cost_delay
      Resource Usage / Asynchronous Behavior: max_parallel_.*|effective_io_concurrency
      Write-Ahead Log / Settings: fsync|synchronous_commit|wal_level
      Write-Ahead Log / Archiving: archive_mode
      Replication / Sending Servers: max_replication_slots|max_wal_senders|track_commit_timestamp
      Statistics / Cumulative Query and Index Statistics: track_.*
      Reporting and Logging / When to Log: log_min_duration_statement
      Reporting and Logging / What to Log: application_name
      Reporting and Logging / Process Title: cluster_name
      Version and Platform Compatibility / Other Platforms and Clients: transform_null_equals
      Version and Platform Compatibility / Previous PostgreSQL Versions: .*_string.*|.*quote.*
      Version and Platform Compatibility / Previous PostgreSQL Versions: array_nulls|lo_compat_.*
      Version and Platform Compatibility / Previous PostgreSQL Versions: synchronize_seqscans
      Autovacuum: autovacuum
      File Locations: data_directory
      Developer Options: allow_system_table_mods|verification.*
      """
          .lines()
          .map(line -> List.of(line.split(": ", 2)))
          .toList();

  private static final Map<String, String> BY_NAME = new ConcurrentHashMap<>();

  private SettingCategories() {}

  /** The category of a built-in setting, by its name in lower case. */
  static String of(String setting) {
    return BY_NAME.computeIfAbsent(
        setting,
        name ->
            CATEGORIES.stream()
                .filter(line -> name.matches(line.getLast()))
                .map(List::getFirst)
                .findFirst()
                .orElse(OWN));
  }
}
