package io.phenixdb.planner.catalog.system;

/**
 * The tables of pg_catalog about what can be done with values: operators, casts, aggregates and how
 * indexes and text search use them. Columns have the names and types that PostgreSQL 15 gives them.
 */
final class PostgresOperatorTables {
  static final String TABLES =
      """
      pg_operator 2617 r open: oid oid, oprname name, oprnamespace oid, oprowner oid, oprkind char,
        oprcanmerge bool, oprcanhash bool, oprleft oid, oprright oid, oprresult oid, oprcom oid,
        oprnegate oid, oprcode regproc, oprrest regproc, oprjoin regproc
      pg_cast 2605 r open: oid oid, castsource oid, casttarget oid, castfunc oid, castcontext char,
        castmethod char
      pg_opfamily 2753 r open: oid oid, opfmethod oid, opfname name, opfnamespace oid,
        opfowner oid
      pg_amop 2602 r open: oid oid, amopfamily oid, amoplefttype oid, amoprighttype oid,
        amopstrategy int2, amoppurpose char, amopopr oid, amopmethod oid, amopsortfamily oid
      pg_amproc 2603 r open: oid oid, amprocfamily oid, amproclefttype oid, amprocrighttype oid,
        amprocnum int2, amproc regproc
      pg_aggregate 2600 r open: aggfnoid regproc, aggkind char, aggnumdirectargs int2,
        aggtransfn regproc, aggfinalfn regproc, aggcombinefn regproc, aggserialfn regproc,
        aggdeserialfn regproc, aggmtransfn regproc, aggminvtransfn regproc, aggmfinalfn regproc,
        aggfinalextra bool, aggmfinalextra bool, aggfinalmodify char, aggmfinalmodify char,
        aggsortop oid, aggtranstype oid, aggtransspace int4, aggmtranstype oid,
        aggmtransspace int4, agginitval text, aggminitval text
      pg_conversion 2607 r open: oid oid, conname name, connamespace oid, conowner oid,
        conforencoding int4, contoencoding int4, conproc regproc, condefault bool
      pg_transform 3576 r open: oid oid, trftype oid, trflang oid, trffromsql regproc,
        trftosql regproc
      pg_ts_config 3602 r open: oid oid, cfgname name, cfgnamespace oid, cfgowner oid,
        cfgparser oid
      pg_ts_config_map 3603 r open: mapcfg oid, maptokentype int4, mapseqno int4, mapdict oid
      pg_ts_dict 3600 r open: oid oid, dictname name, dictnamespace oid, dictowner oid,
        dicttemplate oid, dictinitoption text
      pg_ts_parser 3601 r open: oid oid, prsname name, prsnamespace oid, prsstart regproc,
        prstoken regproc, prsend regproc, prsheadline regproc, prslextype regproc
      pg_ts_template 3764 r open: oid oid, tmplname name, tmplnamespace oid, tmplinit regproc,
        tmpllexize regproc
      """;

  private PostgresOperatorTables() {}
}
