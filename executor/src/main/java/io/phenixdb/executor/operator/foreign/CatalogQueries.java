package io.phenixdb.executor.operator.foreign;

import io.phenixdb.planner.catalog.foreign.SourceDialect;
import org.jspecify.annotations.Nullable;

/**
 * The queries that describe the tables of a source.
 *
 * @param tables takes a schema, NULL for the default one, and a name, NULL for all tables; gives
 *     the schema, the name, an estimate of the rows, and whether rows have a physical address
 * @param columns takes a schema and a name; gives the name, the type, whether it is NOT NULL,
 *     whether the source fills it, whether it is compared plainly, whether it is in the key, and
 *     its collation
 */
record CatalogQueries(String tables, String columns) {
  /**
   * A partition is found by its name, but is not listed. Collations 100 and 950 are "default" and
   * "C".
   */
  private static final CatalogQueries POSTGRESQL =
      new CatalogQueries(
          """
          SELECT n.nspname, c.relname, c.reltuples, c.relkind IN ('r', 'p')
          FROM (SELECT CAST(? AS VARCHAR) AS s, CAST(? AS VARCHAR) AS t) AS p
          CROSS JOIN pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
          WHERE c.relkind IN ('r', 'p', 'v', 'm', 'f')
            AND (c.relname = p.t OR p.t IS NULL AND NOT c.relispartition)
            AND (n.nspname = p.s OR p.s IS NULL AND pg_catalog.pg_table_is_visible(c.oid))
          ORDER BY 2\
          """,
          """
          SELECT a.attname,
            CASE WHEN t.typtype IN ('e', 'c') THEN 'unknown'
              WHEN t.typtype = 'd' THEN pg_catalog.format_type(t.typbasetype, t.typtypmod)
              ELSE pg_catalog.format_type(a.atttypid, a.atttypmod) END,
            a.attnotnull, a.atthasdef OR a.attidentity <> '' OR t.typdefault IS NOT NULL,
            a.attcollation = 0
              OR a.attcollation IN (100, 950) AND current_setting('server_encoding') = 'UTF8',
            COALESCE(a.attnum = ANY (k.conkey), FALSE), ''
          FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
          JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid
          JOIN pg_catalog.pg_type t ON t.oid = a.atttypid
          LEFT JOIN pg_catalog.pg_constraint k ON k.conrelid = c.oid AND k.contype = 'p'
          WHERE n.nspname = ? AND c.relname = ? AND a.attnum > 0 AND NOT a.attisdropped
          ORDER BY a.attnum\
          """);

  private static final CatalogQueries MYSQL =
      new CatalogQueries(
          """
          SELECT table_schema, table_name, COALESCE(table_rows, -1), FALSE
          FROM information_schema.tables
          WHERE table_schema = COALESCE(?, DATABASE()) AND table_name = COALESCE(?, table_name)
            AND table_type <> 'SEQUENCE'
          ORDER BY 2\
          """,
          """
          SELECT column_name, column_type, is_nullable = 'NO',
            COALESCE(column_default, 'NULL') <> 'NULL' OR extra LIKE '%auto_increment%'
              OR extra LIKE '%GENERATED%',
            COALESCE(character_set_name, 'utf8mb4') = 'utf8mb4' AND data_type NOT IN ('bit', 'year'),
            column_key = 'PRI', COALESCE(collation_name, '')
          FROM information_schema.columns WHERE table_schema = ? AND table_name = ?
          ORDER BY ordinal_position\
          """);

  /** Only the columns of a STRICT table, and an alias of the rowid, are sure to have their type. */
  private static final CatalogQueries SQLITE =
      new CatalogQueries(
          """
          SELECT schema, name, -1, type = 'table' AND NOT wr FROM pragma_table_list
          WHERE schema = COALESCE(?, 'main') AND name = COALESCE(?, name) COLLATE NOCASE
            AND type <> 'shadow' AND name NOT LIKE 'sqlite!_%' ESCAPE '!'
          ORDER BY 2\
          """,
          """
          SELECT name, type, "notnull" OR alias, dflt_value IS NOT NULL OR hidden > 1 OR alias,
            alias OR is_strict AND hidden = 0 AND (SELECT encoding FROM pragma_encoding) = 'UTF-8',
            alias OR pk > 0 AND wr, ''
          FROM (SELECT c.*, t.strict AS is_strict, t.wr,
              c.pk = 1 AND NOT EXISTS (
                SELECT 1 FROM pragma_index_list(t.name, t.schema) WHERE origin = 'pk') AS alias
            FROM pragma_table_list t, pragma_table_xinfo(t.name, t.schema) c
            WHERE t.schema = ? AND t.name = ? AND c.hidden <> 1)
          ORDER BY cid\
          """);

  private static final CatalogQueries H2 =
      new CatalogQueries(
          """
          SELECT TABLE_SCHEMA, TABLE_NAME, ROW_COUNT_ESTIMATE, FALSE FROM INFORMATION_SCHEMA.TABLES
          WHERE TABLE_SCHEMA = COALESCE(?, CURRENT_SCHEMA) AND TABLE_NAME = COALESCE(?, TABLE_NAME)
          ORDER BY 2\
          """,
          """
          SELECT COLUMN_NAME, DATA_TYPE_SQL(TABLE_SCHEMA, TABLE_NAME, 'TABLE', DTD_IDENTIFIER),
            IS_NULLABLE = 'NO',
            COLUMN_DEFAULT IS NOT NULL OR IS_IDENTITY = 'YES' OR IS_GENERATED = 'ALWAYS',
            DATA_TYPE <> 'CHARACTER VARYING' OR COLLATION_NAME = 'OFF' AND 'REGULAR' = (
              SELECT SETTING_VALUE FROM INFORMATION_SCHEMA.SETTINGS WHERE SETTING_NAME = 'MODE'),
            EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.KEY_COLUMN_USAGE U
              JOIN INFORMATION_SCHEMA.TABLE_CONSTRAINTS K
                ON K.CONSTRAINT_SCHEMA = U.CONSTRAINT_SCHEMA AND K.CONSTRAINT_NAME = U.CONSTRAINT_NAME
              WHERE K.CONSTRAINT_TYPE = 'PRIMARY KEY' AND U.TABLE_SCHEMA = C.TABLE_SCHEMA
                AND U.TABLE_NAME = C.TABLE_NAME AND U.COLUMN_NAME = C.COLUMN_NAME), ''
          FROM INFORMATION_SCHEMA.COLUMNS C WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ?
          ORDER BY ORDINAL_POSITION\
          """);

  /** The queries of a dialect; null if only JDBC's metadata describes it. */
  static @Nullable CatalogQueries of(SourceDialect dialect) {
    return switch (dialect) {
      case POSTGRESQL, PHENIXDB -> POSTGRESQL;
      case MYSQL -> MYSQL;
      case SQLITE -> SQLITE;
      case H2 -> H2;
      case OTHER -> null;
    };
  }
}
