package io.phenixdb.planner.catalog.system;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * PostgreSQL's {@code pg_stat_get_} functions, each of which reads a column of a statistics view.
 */
public final class StatisticsFunctions {
  /** A line has a view, the column of its OIDs, and functions with the columns that they read. */
  private static final String FUNCTIONS =
      """
      pg_stat_user_tables relid numscans=seq_scan tuples_returned=seq_tup_read \
      tuples_fetched=idx_tup_fetch tuples_inserted=n_tup_ins tuples_updated=n_tup_upd \
      tuples_deleted=n_tup_del tuples_hot_updated=n_tup_hot_upd live_tuples=n_live_tup \
      dead_tuples=n_dead_tup mod_since_analyze=n_mod_since_analyze \
      ins_since_vacuum=n_ins_since_vacuum vacuum_count=vacuum_count \
      autovacuum_count=autovacuum_count analyze_count=analyze_count \
      autoanalyze_count=autoanalyze_count
      pg_stat_user_indexes indexrelid numscans=idx_scan
      pg_statio_user_tables relid blocks_hit=heap_blks_hit blocks_fetched=heap_blks_hit \
      blocks_fetched=heap_blks_read
      pg_stat_database datid db_numbackends=numbackends db_xact_commit=xact_commit \
      db_xact_rollback=xact_rollback db_blocks_hit=blks_hit db_blocks_fetched=blks_hit \
      db_blocks_fetched=blks_read db_tuples_returned=tup_returned db_tuples_fetched=tup_fetched \
      db_tuples_inserted=tup_inserted db_tuples_updated=tup_updated db_tuples_deleted=tup_deleted \
      db_conflict_all=conflicts db_deadlocks=deadlocks db_temp_files=temp_files \
      db_temp_bytes=temp_bytes
      """;

  /** A column of a view whose rows are told apart by the OID in {@code key}. */
  public record Source(String view, String key, String column) {}

  private StatisticsFunctions() {}

  /** The columns whose sum each function gives, by its name in lower case. */
  public static Map<String, List<Source>> all() {
    Map<String, List<Source>> all = new TreeMap<>();
    for (String line : FUNCTIONS.lines().toList()) {
      List<String> words = List.of(line.split(" "));
      for (String function : words.subList(2, words.size())) {
        int sign = function.indexOf('=');
        all.computeIfAbsent("pg_stat_get_" + function.substring(0, sign), _ -> new ArrayList<>())
            .add(new Source(words.get(0), words.get(1), function.substring(sign + 1)));
      }
    }
    return all;
  }
}
