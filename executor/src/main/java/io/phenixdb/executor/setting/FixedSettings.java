package io.phenixdb.executor.setting;

import java.util.Locale;
import java.util.stream.Stream;

/** Settings of PostgreSQL that tools read, and that have only one value here. */
final class FixedSettings {
  private static final String VALUES =
      """
      archive_mode=off array_nulls=on autovacuum=off backslash_quote=safe_encoding block_size=8192
      cluster_name= data_checksums=on timezone_abbreviations=Default
      default_transaction_deferrable=off lo_compat_privileges=off max_function_args=100
      max_prepared_transactions=10000 max_replication_slots=100 max_wal_senders=100
      quote_all_identifiers=off shared_preload_libraries=pg_stat_statements track_activities=on
      track_commit_timestamp=off track_counts=on track_functions=none track_io_timing=off
      transform_null_equals=off xmlbinary=base64
      """;

  private FixedSettings() {}

  static Stream<SettingDefinition> all() {
    return Stream.of(VALUES.strip().split("\\s+"))
        .map(entry -> entry.split("=", 2))
        .map(entry ->
            SettingDefinition.accepted(
                entry[0],
                entry[1],
                "Always " + (entry[1].isEmpty() ? "empty" : entry[1]) + ".",
                entry[1].toLowerCase(Locale.ROOT),
                entry[1].equals("on") ? "true" : entry[1].equals("off") ? "false" : entry[1]));
  }
}
