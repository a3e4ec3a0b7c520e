package io.phenixdb.planner.catalog.system;

/**
 * The tables of pg_catalog about relations: tables, views, indexes, sequences, and what belongs to
 * them. Columns have the names and types that PostgreSQL 15 gives them.
 */
final class PostgresObjectTables {
  static final String TABLES =
      """
      pg_class 1259 r open: oid oid, relname name, relnamespace oid, reltype oid, reloftype oid,
        relowner oid, relam oid, relfilenode oid, reltablespace oid, relpages int4,
        reltuples float4, relallvisible int4, reltoastrelid oid, relhasindex bool,
        relisshared bool, relpersistence char, relkind char, relnatts int2, relchecks int2,
        relhasrules bool, relhastriggers bool, relhassubclass bool, relrowsecurity bool,
        relforcerowsecurity bool, relispopulated bool, relreplident char, relispartition bool,
        relrewrite oid, relfrozenxid xid, relminmxid xid, relacl _aclitem, reloptions _text,
        relpartbound pg_node_tree
      pg_attribute 1249 r open: attrelid oid, attname name, atttypid oid, attstattarget int4,
        attlen int2, attnum int2, attndims int4, attcacheoff int4, atttypmod int4,
        attbyval bool, attalign char, attstorage char, attcompression char, attnotnull bool,
        atthasdef bool, atthasmissing bool, attidentity char, attgenerated char,
        attisdropped bool, attislocal bool, attinhcount int4, attcollation oid,
        attacl _aclitem, attoptions _text, attfdwoptions _text, attmissingval text
      pg_attrdef 2604 r open: oid oid, adrelid oid, adnum int2, adbin pg_node_tree
      pg_index 2610 r open: indexrelid oid, indrelid oid, indnatts int2, indnkeyatts int2,
        indisunique bool, indnullsnotdistinct bool, indisprimary bool, indisexclusion bool,
        indimmediate bool, indisclustered bool, indisvalid bool, indcheckxmin bool,
        indisready bool, indislive bool, indisreplident bool, indkey int2vector,
        indcollation oidvector, indclass oidvector, indoption int2vector,
        indexprs pg_node_tree, indpred pg_node_tree
      pg_constraint 2606 r open: oid oid, conname name, connamespace oid, contype char,
        condeferrable bool, condeferred bool, convalidated bool, conrelid oid, contypid oid,
        conindid oid, conparentid oid, confrelid oid, confupdtype char, confdeltype char,
        confmatchtype char, conislocal bool, coninhcount int4, connoinherit bool,
        conkey _int2, confkey _int2, conpfeqop _oid, conppeqop _oid, conffeqop _oid,
        confdelsetcols _int2, conexclop _oid, conbin pg_node_tree
      pg_sequence 2224 r open: seqrelid oid, seqtypid oid, seqstart int8, seqincrement int8,
        seqmax int8, seqmin int8, seqcache int8, seqcycle bool
      pg_inherits 2611 r open: inhrelid oid, inhparent oid, inhseqno int4, inhdetachpending bool
      pg_trigger 2620 r open: oid oid, tgrelid oid, tgparentid oid, tgname name, tgfoid oid,
        tgtype int2, tgenabled char, tgisinternal bool, tgconstrrelid oid, tgconstrindid oid,
        tgconstraint oid, tgdeferrable bool, tginitdeferred bool, tgnargs int2,
        tgattr int2vector, tgargs bytea, tgqual pg_node_tree, tgoldtable name, tgnewtable name
      pg_policy 3256 r open: oid oid, polname name, polrelid oid, polcmd char, polpermissive bool,
        polroles _oid, polqual pg_node_tree, polwithcheck pg_node_tree
      pg_propgraph_element 8299 r open: oid oid, pgepgid oid, pgerelid oid, pgealias name,
        pgekind char, pgesrcvertexid oid, pgedestvertexid oid, pgekey _int2, pgesrckey _int2,
        pgesrcref _int2, pgedestkey _int2, pgedestref _int2
      pg_propgraph_label 8303 r open: oid oid, pglpgid oid, pgllabel name
      pg_propgraph_element_label 8305 r open: oid oid, pgellabelid oid, pgelelid oid
      pg_propgraph_property 8306 r open: oid oid, pgppgid oid, pgpname name, pgptypid oid,
        pgptypmod int4
      pg_propgraph_label_property 8318 r open: oid oid, plppropid oid, plpellabelid oid,
        plpexpr pg_node_tree
      pg_description 2609 r open: objoid oid, classoid oid, objsubid int4, description text
      pg_shdescription 2396 r open: objoid oid, classoid oid, description text
      pg_statistic_ext 3381 r open: oid oid, stxrelid oid, stxname name, stxnamespace oid,
        stxowner oid, stxstattarget int4, stxkeys int2vector, stxkind _char,
        stxexprs pg_node_tree
      pg_partitioned_table 3350 r open: partrelid oid, partstrat char, partnatts int2,
        partdefid oid, partattrs int2vector, partclass oidvector, partcollation oidvector,
        partexprs pg_node_tree
      pg_depend 2608 r open: classid oid, objid oid, objsubid int4, refclassid oid, refobjid oid,
        refobjsubid int4, deptype char
      pg_foreign_table 3118 r open: ftrelid oid, ftserver oid, ftoptions _text
      pg_publication 6104 r open: oid oid, pubname name, pubowner oid, puballtables bool,
        pubinsert bool, pubupdate bool, pubdelete bool, pubtruncate bool, pubviaroot bool
      pg_publication_rel 6106 r open: oid oid, prpubid oid, prrelid oid, prqual pg_node_tree,
        prattrs int2vector
      pg_publication_namespace 6237 r open: oid oid, pnpubid oid, pnnspid oid
      pg_seclabel 3596 r open: objoid oid, classoid oid, objsubid int4, provider text, label text
      pg_rewrite 2618 r open: oid oid, rulename name, ev_class oid, ev_type char, ev_enabled char,
        is_instead bool, ev_qual pg_node_tree, ev_action pg_node_tree
      pg_init_privs 3394 r open: objoid oid, classoid oid, objsubid int4, privtype char,
        initprivs _aclitem
      pg_subscription 6100 r open: oid oid, subdbid oid, subskiplsn text, subname name,
        subowner oid, subenabled bool, subbinary bool, substream bool, subtwophasestate char,
        subdisableonerr bool, subconninfo text, subslotname name, subsynccommit text,
        subpublications _text
      pg_largeobject_metadata 2995 r open: oid oid, lomowner oid, lomacl _aclitem
      pg_largeobject 2613 r open: loid oid, pageno int4, data bytea
      pg_seclabels 12099 v open: objoid oid, classoid oid, objsubid int4, objtype text,
        objnamespace oid, objname text, provider text, label text
      pg_tables 12033 v open: schemaname name, tablename name, tableowner name, tablespace name,
        hasindexes bool, hasrules bool, hastriggers bool, rowsecurity bool
      pg_views 12028 v open: schemaname name, viewname name, viewowner name, definition text
      pg_matviews 12038 v open: schemaname name, matviewname name, matviewowner name,
        tablespace name, hasindexes bool, ispopulated bool, definition text
      pg_indexes 12043 v open: schemaname name, tablename name, indexname name, tablespace name,
        indexdef text
      pg_sequences 12048 v open: schemaname name, sequencename name, sequenceowner name,
        data_type regtype, start_value int8, min_value int8, max_value int8,
        increment_by int8, cycle bool, cache_size int8, last_value int8
      pg_policies 12018 v open: schemaname name, tablename name, policyname name, permissive text,
        roles _name, cmd text, qual text, with_check text
      pg_rules 12023 v open: schemaname name, tablename name, rulename name, definition text
      pg_stat_user_tables 12161 v open: relid oid, schemaname name, relname name, seq_scan int8,
        seq_tup_read int8, idx_scan int8, idx_tup_fetch int8, n_tup_ins int8, n_tup_upd int8,
        n_tup_del int8, n_tup_hot_upd int8, n_live_tup int8, n_dead_tup int8,
        n_mod_since_analyze int8, n_ins_since_vacuum int8, last_vacuum timestamptz,
        last_autovacuum timestamptz, last_analyze timestamptz, last_autoanalyze timestamptz,
        vacuum_count int8, autovacuum_count int8, analyze_count int8, autoanalyze_count int8
      pg_stat_all_tables 12142 v open: relid oid, schemaname name, relname name, seq_scan int8,
        seq_tup_read int8, idx_scan int8, idx_tup_fetch int8, n_tup_ins int8, n_tup_upd int8,
        n_tup_del int8, n_tup_hot_upd int8, n_live_tup int8, n_dead_tup int8,
        n_mod_since_analyze int8, n_ins_since_vacuum int8, last_vacuum timestamptz,
        last_autovacuum timestamptz, last_analyze timestamptz, last_autoanalyze timestamptz,
        vacuum_count int8, autovacuum_count int8, analyze_count int8, autoanalyze_count int8
      pg_stat_user_indexes 12192 v open: relid oid, indexrelid oid, schemaname name, relname name,
        indexrelname name, idx_scan int8, idx_tup_read int8, idx_tup_fetch int8
      pg_statio_all_tables 12170 v open: relid oid, schemaname name, relname name,
        heap_blks_read int8, heap_blks_hit int8, idx_blks_read int8, idx_blks_hit int8,
        toast_blks_read int8, toast_blks_hit int8, tidx_blks_read int8, tidx_blks_hit int8
      pg_statio_user_tables 12180 v open: relid oid, schemaname name, relname name,
        heap_blks_read int8, heap_blks_hit int8, idx_blks_read int8, idx_blks_hit int8,
        toast_blks_read int8, toast_blks_hit int8, tidx_blks_read int8, tidx_blks_hit int8
      """;

  private PostgresObjectTables() {}
}
