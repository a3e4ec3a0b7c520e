package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.Definition;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Schema;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.TableDefinitions;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;

/**
 * Reads the objects of a PostgreSQL database other than tables and sequences. The target accepts
 * most statements as PostgreSQL prints them. Used once.
 */
final class PostgresDefinitions {
  private static final String SHOWN_SCHEMA =
      "CASE n.nspname WHEN 'public' THEN '' ELSE n.nspname || '.' END";

  /** The application's types as {@code typ}, and its routines as {@code pro}. */
  private static final String OBJECTS =
      PostgresCatalog.RELATIONS
          + """
          , typ AS (SELECT t.*, nspname, format('%%I.%%I', nspname, typname) AS quoted, %1$s || typname AS shown
            FROM pg_type t JOIN pg_namespace n ON n.oid = typnamespace WHERE %2$s AND %3$s),
          pro AS (SELECT p.*, format('%%I.%%I', nspname, proname) AS quoted, %1$s || proname AS shown
            FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace WHERE %2$s AND %4$s)
          """
              .formatted(
                  SHOWN_SCHEMA,
                  PostgresCatalog.USER_SCHEMA,
                  PostgresCatalog.notOfExtension("t.oid"),
                  PostgresCatalog.notOfExtension("p.oid"));

  /** Each query returns the kind, the name and the statement. */
  private static final List<String> OF_SCHEMAS =
      List.of(
          """
          SELECT 'schema', nspname, format('CREATE SCHEMA IF NOT EXISTS %%I', nspname)
          FROM pg_namespace n WHERE %s AND nspname <> 'public'\
          """
              .formatted(PostgresCatalog.USER_SCHEMA),
          """
          SELECT 'collation', collname, format('CREATE COLLATION %%I.%%I (provider = %%s, locale = %%L, deterministic = %%s)',
            nspname, collname, CASE collprovider WHEN 'i' THEN 'icu' ELSE 'libc' END,
            coalesce(to_jsonb(c) ->> 'colllocale', to_jsonb(c) ->> 'colliculocale', collcollate),
            collisdeterministic::text)
          FROM pg_collation c JOIN pg_namespace n ON n.oid = collnamespace WHERE %s\
          """
              .formatted(PostgresCatalog.USER_SCHEMA),
          """
          SELECT 'enum', shown, format('CREATE TYPE %s AS ENUM (%s)', quoted,
            (SELECT string_agg('''' || replace(enumlabel, '''', '''''') || '''', ', ' ORDER BY enumsortorder)
              FROM pg_enum WHERE enumtypid = typ.oid))
          FROM typ WHERE typtype = 'e'\
          """,
          """
          SELECT 'domain', shown, format('CREATE DOMAIN %s AS %s%s%s', quoted, format_type(typbasetype, typtypmod), ' DEFAULT ' || pg_get_expr(typdefaultbin, 0),
            CASE WHEN typnotnull THEN ' NOT NULL' END)
          FROM typ WHERE typtype = 'd'\
          """,
          """
          SELECT 'type', shown, format('CREATE TYPE %s AS (%s)', quoted,
            (SELECT string_agg(format('%I %s', attname, format_type(atttypid, atttypmod)), ', ' ORDER BY attnum)
              FROM pg_attribute WHERE attrelid = rel.oid AND NOT attisdropped))
          FROM rel WHERE relkind = 'c'\
          """,
          """
          SELECT CASE prokind WHEN 'p' THEN 'procedure' ELSE 'function' END, shown, pg_get_functiondef(oid)
          FROM pro WHERE prokind <> 'a'\
          """,
          """
          SELECT 'aggregate', shown, format('CREATE AGGREGATE %s(%s) (SFUNC = %s, STYPE = %s%s%s)', quoted,
            pg_get_function_arguments(pro.oid), aggtransfn, aggtranstype::regtype,
            ', FINALFUNC = ' || nullif(aggfinalfn::text, '-'), ', INITCOND = ' || quote_literal(agginitval))
          FROM pro JOIN pg_aggregate ON aggfnoid = pro.oid\
          """,
          """
          SELECT kind, shown, format('CREATE %s %s %s AS %s', upper(kind), quoted,
            CASE relkind WHEN 'v' THEN 'WITH (' || array_to_string(reloptions, ', ') || ')' END,
            rtrim(pg_get_viewdef(oid), ';'))
          FROM rel, LATERAL (SELECT CASE relkind WHEN 'v' THEN 'view' ELSE 'materialized view' END) k (kind)
          WHERE relkind IN ('v', 'm')\
          """);

  /** Each query returns the kind, the relation's schema and name, the name and the statement. */
  private static final List<String> OF_RELATIONS =
      List.of(
          """
          SELECT 'check', nspname, typname, conname, format('ALTER DOMAIN %s ADD CONSTRAINT %I %s', quoted, conname, pg_get_constraintdef(c.oid))
          FROM typ JOIN pg_constraint c ON contypid = typ.oid WHERE contype = 'c'
          """,
          """
          SELECT 'default', nspname, relname, attname, format('ALTER TABLE ONLY %s ALTER COLUMN %I SET DEFAULT %s',
            quoted, attname, pg_get_expr(adbin, adrelid))
          FROM rel JOIN pg_attrdef ON adrelid = rel.oid JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum
          WHERE attgenerated = '' AND NOT relispartition AND relkind <> 'f'\
          """,
          constraints(
              "CASE contype WHEN 'c' THEN 'check' WHEN 'u' THEN 'unique key' ELSE 'exclusion constraint' END",
              "contype = 'c' OR contype IN ('u', 'x') AND NOT relispartition"),
          """
          SELECT 'index', t.nspname, t.relname, i.relname, pg_get_indexdef(i.oid)
          FROM rel t JOIN pg_index ON indrelid = t.oid JOIN pg_class i ON i.oid = indexrelid
          WHERE NOT i.relispartition AND indisvalid AND (t.relispartition OR NOT EXISTS (
            SELECT FROM pg_constraint WHERE conindid = i.oid AND contype IN ('p', 'u', 'x')))\
          """,
          constraints("'foreign key'", "contype = 'f'"),
          """
          SELECT 'trigger', nspname, relname, tgname, pg_get_triggerdef(t.oid)
          FROM rel JOIN pg_trigger t ON tgrelid = rel.oid
          WHERE NOT tgisinternal AND tgenabled IN ('O', 'A') AND tgname !~ '^phenix_migration_'
            AND tgfoid <> 'tsvector_update_trigger'::regproc
            AND coalesce(to_jsonb(t) ->> 'tgparentid', '0') = '0'\
          """,
          """
          SELECT 'row security', nspname, relname, lower(word), format('ALTER TABLE %s %s ROW LEVEL SECURITY', quoted, word)
          FROM rel, LATERAL (VALUES ('ENABLE', relrowsecurity), ('FORCE', relforcerowsecurity)) v (word, wanted)
          WHERE wanted\
          """,
          """
          SELECT 'policy', schemaname, tablename, policyname, format('CREATE POLICY %I ON %I.%I AS %s FOR %s TO %s%s%s',
            policyname, schemaname, tablename, permissive, cmd,
            (SELECT string_agg(quote_ident(r), ', ') FROM unnest(roles) r),
            ' USING (' || qual || ')', ' WITH CHECK (' || with_check || ')')
          FROM pg_policies JOIN rel ON nspname = schemaname AND relname = tablename\
          """,
          """
          SELECT 'comment', nspname, relname, coalesce(attname, '*'), format('COMMENT ON %s %s%s IS ''%s''',
            CASE objsubid WHEN 0 THEN 'TABLE' ELSE 'COLUMN' END, quoted, '.' || quote_ident(attname),
            replace(description, '''', ''''''))
          FROM rel JOIN pg_description ON objoid = rel.oid AND classoid = 'pg_class'::regclass
            LEFT JOIN pg_attribute ON attrelid = objoid AND attnum = objsubid
          WHERE relkind IN ('r', 'p')\
          """);

  /** Returns the kind, the name and the reason. */
  private static final String LEFT_OUT =
      """
      SELECT 'rule', shown || '.' || rulename, 'PhenixDB has no rules'
        FROM rel JOIN pg_rewrite ON ev_class = rel.oid WHERE rulename <> '_RETURN'
      UNION ALL SELECT 'trigger', shown || '.' || tgname, 'it is disabled'
        FROM rel JOIN pg_trigger ON tgrelid = rel.oid WHERE NOT tgisinternal AND tgenabled IN ('D', 'R')
      UNION ALL SELECT 'foreign table', shown, 'its rows are in another database' FROM rel WHERE relkind = 'f'
      UNION ALL SELECT 'type', shown, 'PhenixDB has no user-defined range types' FROM typ WHERE typtype = 'r'
      UNION ALL SELECT 'collation', shown, 'the columns of this domain get it, but not its checks and casts'
        FROM typ JOIN pg_type base ON base.oid = typ.typbasetype WHERE typ.typcollation <> base.typcollation
      UNION ALL SELECT 'collation', shown || '.' || attname, 'the fields of a composite type compare by code point'
        FROM rel JOIN pg_attribute ON attrelid = rel.oid JOIN pg_type t ON t.oid = atttypid WHERE relkind = 'c' AND attcollation <> typcollation
      UNION ALL SELECT 'table', concat(nullif(nspname, 'public') || '.', relname), 'it belongs to an extension'
        FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace JOIN pg_depend ON objid = c.oid AND deptype = 'e' WHERE relkind IN ('r', 'p')
      UNION ALL SELECT 'event trigger', evtname, 'PhenixDB has no event triggers' FROM pg_event_trigger
      UNION ALL SELECT 'large objects', '(' || count(*) || ')', 'only their OIDs are copied'
        FROM pg_largeobject_metadata HAVING count(*) > 0
      UNION ALL SELECT 'privileges', 'on ' || count(*) || ' relations', 'roles, owners and grants are not migrated'
        FROM rel WHERE relacl IS NOT NULL HAVING count(*) > 0\
      """;

  private final CatalogSession connection;
  private final Schema schema;

  PostgresDefinitions(CatalogSession connection, Schema schema) {
    this.connection = connection;
    this.schema = schema;
  }

  /** A foreign key is validated by an action of its own, which does not rewrite the rows. */
  private static String constraints(String kind, String condition) {
    return """
    SELECT %s, nspname, relname, conname,
      format('ALTER TABLE %%s ADD CONSTRAINT %%I %%s', quoted, conname, pg_get_constraintdef(c.oid))
        || CASE WHEN contype = 'f' AND convalidated
          THEN format(' NOT VALID, VALIDATE CONSTRAINT %%I', conname) ELSE '' END
    FROM rel JOIN pg_constraint c ON conrelid = rel.oid
    WHERE conislocal AND conparentid = 0 AND relkind <> 'f' AND (%s)\
    """
        .formatted(kind, condition);
  }

  void read() throws SQLException {
    List<Definition> definitions = schema.definitions();
    for (String query : OF_SCHEMAS) {
      for (Row row : connection.rows(OBJECTS + query + " ORDER BY 2, 3")) {
        definitions.add(Definition.of(row.text(0), row.text(1), row.text(2)));
      }
    }
    for (String query : OF_RELATIONS) {
      for (Row row : connection.rows(OBJECTS + query + " ORDER BY 2, 3, 4")) {
        TableName relation = new TableName(row.text(1), row.text(2));
        definitions.add(Definition.ofTable(row.text(0), relation, row.text(3), row.text(4)));
      }
    }
    readTextSearchTriggers();
    for (Row row : connection.rows(OBJECTS + LEFT_OUT + " ORDER BY 1, 2")) {
      definitions.add(Definition.leftOut(row.text(0), row.text(1), row.text(2)));
    }
  }

  /** Replaces the built-in {@code tsvector_update_trigger(column, configuration, texts...)}. */
  private void readTextSearchTriggers() throws SQLException {
    String sql =
        """
        SELECT nspname, relname, tgname, encode(tgargs, 'hex') FROM rel JOIN pg_trigger ON tgrelid = rel.oid
        WHERE tgfoid = 'tsvector_update_trigger'::regproc AND tgenabled IN ('O', 'A') ORDER BY 1, 2, 3\
        """;
    for (Row row : connection.rows(PostgresCatalog.RELATIONS + sql)) {
      List<String> arguments =
          List.of(
              new String(HexFormat.of().parseHex(row.text(3)), StandardCharsets.UTF_8).split("\0"));
      String body =
          "NEW.%s := to_tsvector(%s, concat_ws(' ', %s));"
              .formatted(
                  SqlText.identifier(arguments.get(0)),
                  SqlText.literal(arguments.get(1).replace("pg_catalog.", "")),
                  SqlText.join(
                      arguments.subList(2, arguments.size()),
                      name -> "NEW." + SqlText.identifier(name),
                      ", "));
      TableName name = new TableName(row.text(0), row.text(1));
      for (Table table : schema.tables()) {
        if (table.source().equals(name)) {
          schema
              .definitions()
              .addAll(
                  new TableDefinitions(table).rowTrigger(row.text(2), "INSERT OR UPDATE", body));
        }
      }
    }
  }
}
