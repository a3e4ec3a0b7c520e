package io.phenixdb.planner.catalog.system;

/** The tables of pg_catalog that monitoring tools read, with the columns of PostgreSQL 15. */
final class PostgresMonitoringTables {
  static final String TABLES =
      """
      pg_stat_database 12266 v open: datid oid, datname name, numbackends int4, xact_commit int8,
        xact_rollback int8, blks_read int8, blks_hit int8, tup_returned int8, tup_fetched int8,
        tup_inserted int8, tup_updated int8, tup_deleted int8, conflicts int8, temp_files int8,
        temp_bytes int8, deadlocks int8, checksum_failures int8, checksum_last_failure timestamptz,
        blk_read_time float8, blk_write_time float8, session_time float8, active_time float8,
        idle_in_transaction_time float8, sessions int8, sessions_abandoned int8,
        sessions_fatal int8, sessions_killed int8, stats_reset timestamptz
      pg_stat_database_conflicts 12271 v open: datid oid, datname name, confl_tablespace int8,
        confl_lock int8, confl_snapshot int8, confl_bufferpin int8, confl_deadlock int8
      pg_stat_bgwriter 12289 v open: checkpoints_timed int8, checkpoints_req int8,
        checkpoint_write_time float8, checkpoint_sync_time float8, buffers_checkpoint int8,
        buffers_clean int8, maxwritten_clean int8, buffers_backend int8, buffers_backend_fsync int8,
        buffers_alloc int8, stats_reset timestamptz
      pg_stat_archiver 12285 v open: archived_count int8, last_archived_wal text,
        last_archived_time timestamptz, failed_count int8, last_failed_wal text,
        last_failed_time timestamptz, stats_reset timestamptz
      pg_stat_wal 12293 v open: wal_records int8, wal_fpi int8, wal_bytes int8,
        wal_buffers_full int8, wal_write int8, wal_sync int8, wal_write_time float8,
        wal_sync_time float8, stats_reset timestamptz
      pg_stat_all_indexes 12183 v open: relid oid, indexrelid oid, schemaname name, relname name,
        indexrelname name, idx_scan int8, idx_tup_read int8, idx_tup_fetch int8
      pg_statio_all_indexes 12196 v open: relid oid, indexrelid oid, schemaname name, relname name,
        indexrelname name, idx_blks_read int8, idx_blks_hit int8
      pg_statio_user_indexes 12205 v open: relid oid, indexrelid oid, schemaname name, relname name,
        indexrelname name, idx_blks_read int8, idx_blks_hit int8
      pg_available_extension_versions 12085 v open: name name, version text, installed bool,
        superuser bool, trusted bool, relocatable bool, schema name, requires _name, comment text
      pg_prepared_xacts 12090 v open: transaction xid, gid text, prepared timestamptz, owner name,
        database name
      pg_publication_tables 12068 v open: pubname name, schemaname name, tablename name,
        attnames _name, rowfilter text
      pg_replication_origin 6000 r open: roident oid, roname text
      pg_replication_origin_status 12332 v open: local_id oid, external_id text, remote_lsn pg_lsn,
        local_lsn pg_lsn
      pg_replication_slots 12257 v open: slot_name name, plugin name, slot_type text, datoid oid,
        database name, temporary bool, active bool, active_pid int4, xmin xid, catalog_xmin xid,
        restart_lsn pg_lsn, confirmed_flush_lsn pg_lsn, wal_status text, safe_wal_size int8,
        two_phase bool
      pg_stat_progress_analyze 12297 v open: pid int4, datid oid, datname name, relid oid,
        phase text, sample_blks_total int8, sample_blks_scanned int8, ext_stats_total int8,
        ext_stats_computed int8, child_tables_total int8, child_tables_done int8,
        current_child_table_relid oid
      pg_stat_progress_vacuum 12302 v open: pid int4, datid oid, datname name, relid oid,
        phase text, heap_blks_total int8, heap_blks_scanned int8, heap_blks_vacuumed int8,
        index_vacuum_count int8, max_dead_tuples int8, num_dead_tuples int8
      pg_stat_replication_slots 12262 v open: slot_name text, spill_txns int8, spill_count int8,
        spill_bytes int8, stream_txns int8, stream_count int8, stream_bytes int8, total_txns int8,
        total_bytes int8, stats_reset timestamptz
      pg_stat_slru 12232 v open: name text, blks_zeroed int8, blks_hit int8, blks_read int8,
        blks_written int8, blks_exists int8, flushes int8, truncates int8, stats_reset timestamptz
      pg_stat_subscription 12244 v open: subid oid, subname name, pid int4, relid oid,
        received_lsn pg_lsn, last_msg_send_time timestamptz, last_msg_receipt_time timestamptz,
        latest_end_lsn pg_lsn, latest_end_time timestamptz
      pg_stat_subscription_stats 12336 v open: subid oid, subname name, apply_error_count int8,
        sync_error_count int8, stats_reset timestamptz
      pg_stat_sys_indexes 12188 v open: relid oid, indexrelid oid, schemaname name, relname name,
        indexrelname name, idx_scan int8, idx_tup_read int8, idx_tup_fetch int8
      pg_stat_sys_tables 12152 v open: relid oid, schemaname name, relname name, seq_scan int8,
        seq_tup_read int8, idx_scan int8, idx_tup_fetch int8, n_tup_ins int8, n_tup_upd int8,
        n_tup_del int8, n_tup_hot_upd int8, n_live_tup int8, n_dead_tup int8,
        n_mod_since_analyze int8, n_ins_since_vacuum int8, last_vacuum timestamptz,
        last_autovacuum timestamptz, last_analyze timestamptz, last_autoanalyze timestamptz,
        vacuum_count int8, autovacuum_count int8, analyze_count int8, autoanalyze_count int8
      pg_stat_user_functions 12275 v open: funcid oid, schemaname name, funcname name, calls int8,
        total_time float8, self_time float8
      pg_stat_wal_receiver 12236 v open: pid int4, status text, receive_start_lsn pg_lsn,
        receive_start_tli int4, written_lsn pg_lsn, flushed_lsn pg_lsn, received_tli int4,
        last_msg_send_time timestamptz, last_msg_receipt_time timestamptz, latest_end_lsn pg_lsn,
        latest_end_time timestamptz, slot_name text, sender_host text, sender_port int4,
        conninfo text
      pg_stats 12053 v open: schemaname name, tablename name, attname name, inherited bool,
        null_frac float4, avg_width int4, n_distinct float4, most_common_vals _text,
        most_common_freqs _float4, histogram_bounds _text, correlation float4,
        most_common_elems _text, most_common_elem_freqs _float4, elem_count_histogram _float4
      pg_stats_ext 12058 v open: schemaname name, tablename name, statistics_schemaname name,
        statistics_name name, statistics_owner name, attnames _name, exprs _text, kinds _char,
        inherited bool, n_distinct text, dependencies text, most_common_vals _text,
        most_common_val_nulls _bool, most_common_freqs _float8, most_common_base_freqs _float8
      pg_statistic_ext_data 3429 r open: stxoid oid, stxdinherit bool, stxdndistinct text,
        stxddependencies text, stxdmcv text, stxdexpr _text
      pg_stat_progress_cluster 12307 v open: pid int4, datid oid, datname name, relid oid, command
        text, phase text, cluster_index_relid oid, heap_tuples_scanned int8, heap_tuples_written
        int8, heap_blks_total int8, heap_blks_scanned int8, index_rebuild_count int8
      pg_statio_all_sequences 12209 v open: relid oid, schemaname name, relname name, blks_read
        int8, blks_hit int8
      pg_statio_user_sequences 12218 v open: relid oid, schemaname name, relname name, blks_read
        int8, blks_hit int8
      pg_statio_sys_sequences 12214 v open: relid oid, schemaname name, relname name, blks_read
        int8, blks_hit int8
      pg_statio_sys_tables 12175 v open: relid oid, schemaname name, relname name, heap_blks_read
        int8, heap_blks_hit int8, idx_blks_read int8, idx_blks_hit int8, toast_blks_read int8,
        toast_blks_hit int8, tidx_blks_read int8, tidx_blks_hit int8
      pg_statio_sys_indexes 12201 v open: relid oid, indexrelid oid, schemaname name, relname name,
        indexrelname name, idx_blks_read int8, idx_blks_hit int8
      pg_stat_gssapi 12253 v open: pid int4, gss_authenticated bool, principal text, encrypted bool
      pg_stat_ssl 12249 v open: pid int4, ssl bool, version text, cipher text, bits int4,
        client_dn text, client_serial numeric, issuer_dn text
      pg_prepared_statements 12095 v open: name text, statement text, prepare_time timestamptz,
        parameter_types _text, from_sql bool, generic_plans int8, custom_plans int8
      pg_timezone_abbrevs 12122 v open: abbrev text, utc_offset interval, is_dst bool
      pg_cursors 12077 v open: name text, statement text, is_holdable bool, is_binary bool,
        is_scrollable bool, creation_time timestamptz
      pg_subscription_rel 6102 r open: srsubid oid, srrelid oid, srsubstate char, srsublsn pg_lsn
      """;

  private PostgresMonitoringTables() {}
}
