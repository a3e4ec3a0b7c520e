package io.phenixdb.planner.catalog.system;

/**
 * The pg_catalog tables for schemas, types, functions, roles and settings, with the column names
 * and types of PostgreSQL 15.
 */
final class PostgresSharedTables {
  static final String TABLES =
      """
      pg_namespace 2615 r open: oid oid, nspname name, nspowner oid, nspacl _aclitem
      pg_type 1247 r open: oid oid, typname name, typnamespace oid, typowner oid, typlen int2,
        typbyval bool, typtype char, typcategory char, typispreferred bool, typisdefined bool,
        typdelim char, typrelid oid, typsubscript regproc, typelem oid, typarray oid,
        typinput regproc, typoutput regproc, typreceive regproc, typsend regproc,
        typmodin regproc, typmodout regproc, typanalyze regproc, typalign char,
        typstorage char, typnotnull bool, typbasetype oid, typtypmod int4, typndims int4,
        typcollation oid, typdefaultbin pg_node_tree, typdefault text, typacl _aclitem
      pg_enum 3501 r open: oid oid, enumtypid oid, enumsortorder float4, enumlabel name
      pg_range 3541 r open: rngtypid oid, rngsubtype oid, rngmultitypid oid, rngcollation oid,
        rngsubopc oid, rngcanonical regproc, rngsubdiff regproc
      pg_proc 1255 r open: oid oid, proname name, pronamespace oid, proowner oid, prolang oid,
        procost float4, prorows float4, provariadic oid, prosupport regproc, prokind char,
        prosecdef bool, proleakproof bool, proisstrict bool, proretset bool, provolatile char,
        proparallel char, pronargs int2, pronargdefaults int2, prorettype oid,
        proargtypes oidvector, proallargtypes _oid, proargmodes _char, proargnames _text,
        proargdefaults pg_node_tree, protrftypes _oid, prosrc text, probin text,
        prosqlbody pg_node_tree, proconfig _text, proacl _aclitem
      pg_language 2612 r open: oid oid, lanname name, lanowner oid, lanispl bool,
        lanpltrusted bool, lanplcallfoid oid, laninline oid, lanvalidator oid, lanacl _aclitem
      pg_am 2601 r open: oid oid, amname name, amhandler regproc, amtype char
      pg_opclass 2616 r open: oid oid, opcmethod oid, opcname name, opcnamespace oid, opcowner oid,
        opcfamily oid, opcintype oid, opcdefault bool, opckeytype oid
      pg_collation 3456 r open: oid oid, collname name, collnamespace oid, collowner oid,
        collprovider char, collisdeterministic bool, collencoding int4, collcollate text,
        collctype text, colliculocale text, collversion text
      pg_extension 3079 r open: oid oid, extname name, extowner oid, extnamespace oid,
        extrelocatable bool, extversion text, extconfig _oid, extcondition _text
      pg_database 1262 r open: oid oid, datname name, datdba oid, encoding int4,
        datlocprovider char, datistemplate bool, datallowconn bool, datconnlimit int4,
        datfrozenxid xid, datminmxid xid, dattablespace oid, datcollate text, datctype text,
        daticulocale text, datcollversion text, datacl _aclitem
      pg_tablespace 1213 r open: oid oid, spcname name, spcowner oid, spcacl _aclitem,
        spcoptions _text
      pg_auth_members 1261 r open: roleid oid, member oid, grantor oid, admin_option bool
      pg_foreign_server 1417 r open: oid oid, srvname name, srvowner oid, srvfdw oid, srvtype text,
        srvversion text, srvacl _aclitem, srvoptions _text
      pg_foreign_data_wrapper 2328 r open: oid oid, fdwname name, fdwowner oid, fdwhandler oid,
        fdwvalidator oid, fdwacl _aclitem, fdwoptions _text
      pg_user_mapping 1418 r open: oid oid, umuser oid, umserver oid, umoptions _text
      pg_user_mappings 12338 v open: umid oid, srvid oid, srvname name, umuser oid, usename name,
        umoptions _text
      pg_event_trigger 3466 r open: oid oid, evtname name, evtevent name, evtowner oid,
        evtfoid oid, evtenabled char, evttags _text
      pg_default_acl 826 r open: oid oid, defaclrole oid, defaclnamespace oid, defaclobjtype char,
        defaclacl _aclitem
      pg_shseclabel 3592 r open: objoid oid, classoid oid, provider text, label text
      pg_shdepend 1214 r open: dbid oid, classid oid, objid oid, objsubid int4, refclassid oid,
        refobjid oid, deptype char
      pg_db_role_setting 2964 r open: setdatabase oid, setrole oid, setconfig _text
      pg_parameter_acl 6243 r open: oid oid, parname text, paracl _aclitem
      pg_roles 12000 v open: rolname name, rolsuper bool, rolinherit bool, rolcreaterole bool,
        rolcreatedb bool, rolcanlogin bool, rolreplication bool, rolconnlimit int4,
        rolpassword text, rolvaliduntil timestamptz, rolbypassrls bool, rolconfig _text,
        oid oid
      pg_user 12014 v open: usename name, usesysid oid, usecreatedb bool, usesuper bool,
        userepl bool, usebypassrls bool, passwd text, valuntil timestamptz, useconfig _text
      pg_authid 1260 r: oid oid, rolname name, rolsuper bool, rolinherit bool, rolcreaterole bool,
        rolcreatedb bool, rolcanlogin bool, rolreplication bool, rolbypassrls bool,
        rolconnlimit int4, rolpassword text, rolvaliduntil timestamptz
      pg_shadow 12005 v: usename name, usesysid oid, usecreatedb bool, usesuper bool,
        userepl bool, usebypassrls bool, passwd text, valuntil timestamptz, useconfig _text
      pg_group 12010 v open: groname name, grosysid oid, grolist _oid
      pg_settings 12104 v open: name text, setting text, unit text, category text, short_desc text,
        extra_desc text, context text, vartype text, source text, min_val text, max_val text,
        enumvals _text, boot_val text, reset_val text, sourcefile text, sourceline int4,
        pending_restart bool
      pg_stat_activity 12222 v open: datid oid, datname name, pid int4, leader_pid int4,
        usesysid oid, usename name, application_name text, client_addr inet,
        client_hostname text, client_port int4, backend_start timestamptz,
        xact_start timestamptz, query_start timestamptz, state_change timestamptz,
        wait_event_type text, wait_event text, state text, backend_xid xid, backend_xmin xid,
        query_id int8, query text, backend_type text
      pg_stat_progress_create_index 12312 v open: pid int4, datid oid, datname name, relid oid,
        index_relid oid, command text, phase text, lockers_total int8, lockers_done int8,
        current_locker_pid int8, blocks_total int8, blocks_done int8, tuples_total int8,
        tuples_done int8, partitions_total int8, partitions_done int8
      pg_stat_statements 12390 v open: userid oid, dbid oid, toplevel bool, queryid int8, query text,
        plans int8, total_plan_time float8, min_plan_time float8, max_plan_time float8,
        mean_plan_time float8, stddev_plan_time float8, calls int8, total_exec_time float8,
        min_exec_time float8, max_exec_time float8, mean_exec_time float8,
        stddev_exec_time float8, rows int8, shared_blks_hit int8, shared_blks_read int8,
        shared_blks_dirtied int8, shared_blks_written int8, local_blks_hit int8,
        local_blks_read int8, local_blks_dirtied int8, local_blks_written int8,
        temp_blks_read int8, temp_blks_written int8, blk_read_time float8,
        blk_write_time float8, temp_blk_read_time float8, temp_blk_write_time float8,
        wal_records int8, wal_fpi int8, wal_bytes int8, jit_functions int8,
        jit_generation_time float8, jit_inlining_count int8, jit_inlining_time float8,
        jit_optimization_count int8, jit_optimization_time float8, jit_emission_count int8,
        jit_emission_time float8, role_name name, cpu_time float8, p50_exec_time float8,
        p95_exec_time float8, p99_exec_time float8, hot_rows_read int8, warm_rows_read int8,
        cold_rows_read int8, object_store_requests int8
      pg_stat_statements_info 12391 v open: dealloc int8, stats_reset timestamptz
      pg_stat_replication 12229 v open: pid int4, usesysid oid, usename name,
        application_name text, client_addr text, client_hostname text, client_port int4,
        backend_start timestamptz, backend_xmin xid, state text, sent_lsn text, write_lsn text,
        flush_lsn text, replay_lsn text, write_lag interval, flush_lag interval,
        replay_lag interval, sync_priority int4, sync_state text, reply_time timestamptz
      pg_locks 12073 v open: locktype text, database oid, relation oid, page int4, tuple int2,
        virtualxid text, transactionid xid, classid oid, objid oid, objsubid int2,
        virtualtransaction text, pid int4, mode text, granted bool, fastpath bool,
        waitstart timestamptz
      pg_available_extensions 12081 v open: name name, default_version text,
        installed_version text, comment text
      pg_timezone_names 12126 v open: name text, abbrev text, utc_offset interval, is_dst bool
      """;

  private PostgresSharedTables() {}
}
