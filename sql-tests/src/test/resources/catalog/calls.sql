-- The calls of the functions that take arguments. A line of names is followed by a query, which runs once for each
-- name in the place of %s. Its last column is the result, and the others tell its rows apart.
-- $relations, $indexes, $functions and $types stand for the objects of schema.sql, with the columns oid and name.

pg_table_is_visible pg_relation_is_publishable pg_partition_root pg_get_partkeydef pg_get_partition_constraintdef pg_get_viewdef row_security_active obj_description
SELECT name, %s(oid) FROM $relations

pg_stat_get_numscans pg_stat_get_tuples_returned pg_stat_get_tuples_fetched pg_stat_get_tuples_inserted pg_stat_get_tuples_updated pg_stat_get_tuples_deleted pg_stat_get_tuples_hot_updated pg_stat_get_live_tuples pg_stat_get_dead_tuples pg_stat_get_mod_since_analyze pg_stat_get_ins_since_vacuum pg_stat_get_blocks_fetched pg_stat_get_blocks_hit pg_stat_get_vacuum_count pg_stat_get_autovacuum_count pg_stat_get_analyze_count pg_stat_get_autoanalyze_count
SELECT name, %s(oid) IS NULL FROM $relations WHERE name IN ('customer', 'customer_pkey', 'adult', 'reading_old')

pg_stat_get_db_numbackends pg_stat_get_db_xact_commit pg_stat_get_db_xact_rollback pg_stat_get_db_blocks_fetched pg_stat_get_db_blocks_hit pg_stat_get_db_tuples_returned pg_stat_get_db_tuples_fetched pg_stat_get_db_tuples_inserted pg_stat_get_db_tuples_updated pg_stat_get_db_tuples_deleted pg_stat_get_db_conflict_all pg_stat_get_db_deadlocks pg_stat_get_db_temp_files pg_stat_get_db_temp_bytes pg_database_size
SELECT %s(oid) >= 0 FROM pg_database WHERE datname = current_database()

pg_relation_filenode pg_relation_filepath pg_relation_size pg_table_size pg_indexes_size pg_total_relation_size
SELECT name, %s(oid) IS NULL FROM $relations

pg_get_viewdef pg_relation_is_updatable
SELECT name, %s(oid, true) FROM $relations

pg_column_is_updatable
SELECT name, %s(oid, 1::smallint, false) FROM $relations

pg_partition_tree pg_partition_ancestors
SELECT name, f.* FROM $relations, %s(oid) f

pg_filenode_relation
SELECT name, %s(0, pg_relation_filenode(oid)) FROM $relations

obj_description
SELECT name, %s(oid, 'pg_proc') FROM $functions

shobj_description
SELECT %s(oid, 'pg_database') FROM pg_database WHERE datname = current_database()

col_description
SELECT name, %s(oid, 2) FROM $relations

pg_get_serial_sequence
SELECT name, %s(name, 'id') FROM (VALUES ('customer'), ('shop.item'), ('reading'), ('reading_old'), ('bucket')) t (name)

pg_sequence_last_value
SELECT %s('shop.ticket')

pg_get_indexdef
SELECT name, n, %s(oid, n, true) FROM $indexes, generate_series(0, 2) n

pg_index_has_property
SELECT name, p, %s(oid, p) FROM $indexes, unnest(ARRAY['clusterable', 'index_scan', 'bitmap_scan', 'backward_scan']) p

pg_index_column_has_property
SELECT name, p, %s(oid, 1, p) FROM $indexes, unnest(ARRAY['asc', 'desc', 'nulls_first', 'orderable', 'returnable']) p

pg_indexam_has_property
SELECT amname, p, %s(oid, p) FROM pg_am, unnest(ARRAY['can_order', 'can_unique', 'can_multi_col', 'can_exclude', 'can_include']) p WHERE oid < 5000

pg_get_constraintdef
SELECT conrelid::regclass, conname, p, %s(oid, p) FROM pg_constraint, (VALUES (true), (false)) t (p) WHERE oid >= 16384

pg_get_triggerdef
SELECT tgrelid::regclass, tgname, p, %s(oid, p) FROM pg_trigger, (VALUES (true), (false)) t (p) WHERE NOT tgisinternal

pg_get_ruledef
SELECT ev_class::regclass, %s(oid) FROM pg_rewrite WHERE ev_class >= 16384

pg_get_functiondef
SELECT name, %s(oid) FROM $functions WHERE name <> 'added'

pg_get_function_arguments pg_get_function_identity_arguments pg_get_function_result pg_get_function_sqlbody pg_function_is_visible
SELECT name, %s(oid) FROM $functions

pg_get_function_arg_default
SELECT name, %s(oid, 2) FROM $functions

pg_type_is_visible
SELECT name, %s(oid) FROM $types

pg_collation_is_visible
SELECT collname, %s(oid) FROM pg_collation WHERE collname IN ('C', 'plain')

pg_opclass_is_visible
SELECT DISTINCT %s(oid) FROM pg_opclass WHERE opcname = 'int4_ops'

pg_operator_is_visible
SELECT DISTINCT %s(oid) FROM pg_operator WHERE oprname = '='

pg_opfamily_is_visible pg_conversion_is_visible pg_statistics_obj_is_visible pg_ts_config_is_visible pg_ts_dict_is_visible pg_ts_parser_is_visible pg_ts_template_is_visible pg_get_statisticsobjdef pg_get_statisticsobjdef_columns pg_get_userbyid pg_is_other_temp_schema
SELECT %s(1)

pg_get_expr
SELECT adrelid::regclass, adnum, %s(adbin, adrelid, true) FROM pg_attrdef

format_type
SELECT name, attname, %s(atttypid, atttypmod) FROM $relations, pg_attribute WHERE attrelid = oid AND attnum > 0

pg_describe_object pg_identify_object pg_identify_object_as_address
SELECT name, %s('pg_class'::regclass, oid, 0)::text FROM $relations

has_table_privilege
SELECT name, p, %s(oid, p) FROM $relations, unnest(ARRAY['SELECT', 'INSERT', 'TRIGGER', 'UPDATE WITH GRANT OPTION']) p WHERE relkind NOT IN ('i', 'I', 'c')

has_any_column_privilege
SELECT name, %s('reader', oid, 'SELECT') FROM $relations WHERE relkind NOT IN ('i', 'I', 'c')

has_column_privilege
SELECT n, %s('customer', n::smallint, 'SELECT') FROM (VALUES (1), (9)) t (n)

has_sequence_privilege
SELECT name, %s(oid, 'USAGE') FROM $relations WHERE relkind = 'S'

has_schema_privilege
SELECT nspname, p, %s(oid, p) FROM pg_namespace, unnest(ARRAY['USAGE', 'CREATE']) p WHERE nspname !~ '^pg_t'

has_function_privilege
SELECT name, %s(oid, 'EXECUTE') FROM $functions

has_type_privilege
SELECT name, %s(oid, 'USAGE') FROM $types

has_database_privilege
SELECT p, %s(current_database(), p) FROM unnest(ARRAY['CONNECT', 'CREATE', 'TEMP']) p

has_language_privilege
SELECT %s('sql', 'USAGE')

has_server_privilege
SELECT %s('other', 'USAGE')

has_foreign_data_wrapper_privilege
SELECT %s('jdbc', 'USAGE')

has_tablespace_privilege
SELECT %s('pg_default', 'CREATE')

has_parameter_privilege
SELECT %s('work_mem', 'ALTER SYSTEM')

pg_has_role
SELECT r, %s(r, 'MEMBER') FROM unnest(ARRAY['tester', 'reader']) r

acldefault
SELECT k, %s(k::"char", 'reader'::regrole) FROM unnest(ARRAY['r', 's', 'n', 'f', 'd', 'T']) k

aclexplode
SELECT name, f.grantee::regrole, f.privilege_type, f.is_grantable FROM $relations, %s(relacl) f

to_regclass to_regtype to_regproc to_regnamespace to_regrole
SELECT n, %s(n) FROM unnest(ARRAY['customer', 'reading_old_pkey', 'mood', 'taxed', 'shop', 'reader', 'now']) n

to_regprocedure
SELECT n, %s(n) FROM unnest(ARRAY['plus(int, int)', 'plus(text)']) n

current_schemas
SELECT b, %s(b) FROM (VALUES (true), (false)) t (b)

current_setting pg_typeof pg_column_size
SELECT %s('DateStyle'::text)

set_config
SELECT %s('lock_timeout', '0', true)

pg_size_pretty
SELECT n, %s(n) FROM unnest(ARRAY[1, 20000, 30000000000]) n

pg_size_bytes
SELECT %s('1.5 MB')

pg_encoding_to_char
SELECT n, %s(n) FROM generate_series(-1, 42) n

pg_char_to_encoding
SELECT n, %s(n) FROM unnest(ARRAY['UTF8', 'latin-9', 'windows-1252', 'johab', 'none']) n

pg_options_to_table
SELECT * FROM %s(ARRAY['a=1', 'b'])

pg_is_in_recovery pg_jit_available pg_last_wal_receive_lsn pg_last_wal_replay_lsn pg_last_xact_replay_timestamp pg_advisory_unlock_all
SELECT %s()

pg_current_wal_lsn pg_current_wal_insert_lsn pg_current_wal_flush_lsn pg_export_snapshot
SELECT %s() IS NULL

pg_tablespace_location
SELECT %s(1663)

pg_tablespace_size
SELECT %s('pg_default') > 0

pg_wal_lsn_diff
SELECT %s('0/10', '0/1')

pg_blocking_pids
SELECT %s(pg_backend_pid())

pg_isolation_test_session_is_blocked
SELECT %s(pg_backend_pid(), ARRAY[pg_backend_pid()])

pg_cancel_backend pg_terminate_backend
SELECT %s(2147483647)

pg_xact_status
SELECT %s(pg_current_xact_id())

txid_status
SELECT %s(txid_current())

pg_advisory_lock pg_advisory_lock_shared pg_advisory_xact_lock pg_advisory_xact_lock_shared pg_try_advisory_lock pg_try_advisory_lock_shared pg_try_advisory_xact_lock pg_try_advisory_xact_lock_shared pg_advisory_unlock pg_advisory_unlock_shared
SELECT %s(pg_backend_pid(), 1)

pg_notify
SELECT %s('channel', 'payload')

pg_sleep_for
SELECT %s('0 seconds')

pg_sleep_until
SELECT %s(now())

pg_encoding_max_length
SELECT n, %s(n) FROM generate_series(-1, 42) n

pg_reload_conf pg_stat_clear_snapshot pg_stat_force_next_flush current_query
SELECT %s()

inet_client_port inet_server_port
SELECT %s() > 0

pg_sleep
SELECT %s(0)

pg_available_extensions pg_available_extension_versions
SELECT * FROM %s() WHERE name = 'plpgsql'

pg_show_all_settings
SELECT name, setting FROM %s() WHERE name = 'bytea_output'

pg_timezone_names pg_timezone_abbrevs
SELECT DISTINCT abbrev, utc_offset FROM %s() WHERE abbrev = 'JST'

pg_lock_status
SELECT count(*) FROM %s() WHERE NOT granted

pg_cursor
SELECT count(*) FROM %s() WHERE is_holdable

pg_sequence_parameters
SELECT * FROM %s('shop.ticket'::regclass)

pg_get_replica_identity_index
SELECT name, %s(oid)::regclass::text FROM $relations WHERE name IN ('customer', 'adult')

pg_get_publication_tables
SELECT * FROM %s('absent')

pg_create_logical_replication_slot
SELECT * FROM %s('Not valid', 'pgoutput')

pg_drop_replication_slot
SELECT %s('absent')

pg_replication_slot_advance
SELECT * FROM %s('absent', '0/1')
