package io.phenixdb.executor.setting;

import java.util.Objects;
import java.util.stream.Stream;

/** Settings of PostgreSQL that clients set or read, and that have no effect here. */
final class IgnoredSettings {
  private static final String DEFAULTS =
      """
      constraint_exclusion=partition cpu_index_tuple_cost=0.005
      cpu_operator_cost=0.0025 cpu_tuple_cost=0.01 cursor_tuple_fraction=0.1 deadlock_timeout=1s
      default_statistics_target=100 default_table_access_method=heap default_tablespace=
      default_toast_compression=pglz default_with_oids=off effective_cache_size=4GB
      effective_io_concurrency=1 enable_async_append=on enable_bitmapscan=on enable_gathermerge=on
      enable_hashagg=on enable_hashjoin=on enable_incremental_sort=on enable_indexonlyscan=on
      enable_material=on enable_memoize=on enable_mergejoin=on
      enable_nestloop=on enable_parallel_append=on enable_parallel_hash=on
      enable_partition_pruning=on enable_partitionwise_aggregate=off enable_partitionwise_join=off
      enable_seqscan=on enable_sort=on enable_tidscan=on escape_string_warning=on
      from_collapse_limit=8 geqo=on geqo_threshold=12 hash_mem_multiplier=2 jit=off
      jit_above_cost=100000 join_collapse_limit=8 maintenance_work_mem=64MB
      max_parallel_maintenance_workers=2 max_parallel_workers_per_gather=2
      min_parallel_index_scan_size=512kB min_parallel_table_scan_size=8MB parallel_setup_cost=1000
      parallel_tuple_cost=0.1 plan_cache_mode=auto random_page_cost=4 seq_page_cost=1
      synchronize_seqscans=on temp_buffers=8MB vacuum_cost_delay=0
      xmloption=content
      """;

  private IgnoredSettings() {}

  static Stream<SettingDefinition> all() {
    return Stream.of(DEFAULTS.strip().split("\\s+"))
        .map(entry -> entry.split("=", 2))
        .map(entry -> of(entry[0], entry[1]));
  }

  private static SettingDefinition of(String name, String value) {
    boolean flag = value.equals("on") || value.equals("off");
    return new SettingDefinition(
        name,
        value,
        "Accepted; has no effect.",
        given ->
            flag ? Objects.requireNonNullElse(SettingDefinition.onOrOff(given), given) : given);
  }
}
