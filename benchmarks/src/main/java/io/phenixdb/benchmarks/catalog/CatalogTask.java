package io.phenixdb.benchmarks.catalog;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/** Some statements about one table that leave the catalog as it was. */
record CatalogTask(String name, Action action) {
  /** What a task does. */
  interface Action {
    void run(Connection connection) throws SQLException;
  }

  private static final CatalogTask TEMPORARY =
      sql("temporary table", "CREATE TEMPORARY TABLE scratch (n INT)", "DROP TABLE scratch");

  /** Queries in the manner of psql and of object-relational mappers. */
  private static final CatalogTask DESCRIBE =
      sql(
          "pg_catalog",
"""
SELECT c.oid, n.nspname FROM pg_class c LEFT JOIN pg_namespace n ON n.oid = c.relnamespace
WHERE c.relname OPERATOR(pg_catalog.~) '^(sales_order)$' COLLATE pg_catalog.default AND pg_table_is_visible(c.oid)
""",
"""
SELECT a.attname, format_type(a.atttypid, a.atttypmod),
  (SELECT pg_get_expr(d.adbin, d.adrelid) FROM pg_attrdef d WHERE d.adrelid = a.attrelid AND d.adnum = a.attnum AND a.atthasdef),
  (SELECT c.collname FROM pg_collation c, pg_type t WHERE c.oid = a.attcollation AND t.oid = a.atttypid AND a.attcollation <> t.typcollation)
FROM pg_attribute a WHERE a.attrelid = 'sales_order'::regclass AND a.attnum > 0 ORDER BY a.attnum
""",
"""
SELECT x.relname, pg_get_indexdef(i.indexrelid), pg_get_constraintdef(k.oid)
FROM pg_class c, pg_class x, pg_index i LEFT JOIN pg_constraint k ON conrelid = i.indrelid AND conindid = i.indexrelid
WHERE c.oid = 'sales_order'::regclass AND c.oid = i.indrelid AND i.indexrelid = x.oid
""",
"""
SELECT a.attname, t.typname, d.description FROM pg_namespace n JOIN pg_class c ON c.relnamespace = n.oid
JOIN pg_attribute a ON a.attrelid = c.oid JOIN pg_type t ON t.oid = a.atttypid
LEFT JOIN pg_description d ON d.objoid = c.oid AND d.objsubid = a.attnum
WHERE n.nspname LIKE 'public' AND c.relname LIKE 'sales_order'
""");

  static final List<CatalogTask> DEFINITIONS =
      List.of(
          TEMPORARY,
          sql(
              "table",
              "CREATE TABLE extra (id SERIAL PRIMARY KEY, customer INT REFERENCES customer)",
              "DROP TABLE extra"),
          sql(
              "column",
              "ALTER TABLE sales_order ADD COLUMN extra INT",
              "ALTER TABLE sales_order DROP COLUMN extra"),
          sql(
              "rename",
              "ALTER TABLE sales_order RENAME TO extra",
              "ALTER TABLE extra RENAME TO sales_order"),
          sql("index", "CREATE INDEX extra ON sales_order (note)", "DROP INDEX extra"),
          sql("view", "CREATE VIEW extra AS SELECT id FROM sales_order", "DROP VIEW extra"),
          sql(
              "type",
              "CREATE TYPE extra AS ENUM ('a')",
              "ALTER TYPE extra ADD VALUE 'b'",
              "DROP TYPE extra"),
          sql("schema", "CREATE SCHEMA extra", "DROP SCHEMA extra"),
          sql(
              "grant",
              "GRANT SELECT ON sales_order TO reader",
              "REVOKE SELECT ON sales_order FROM reader"));

  static final List<CatalogTask> REFLECTIONS =
      List.of(
          new CatalogTask("JDBC metadata", CatalogTask::readMetadata),
          sql(
              "information_schema",
              "SELECT * FROM information_schema.columns WHERE table_schema = 'public' AND table_name = 'sales_order'"),
          DESCRIBE);

  /** A change of the partitioned table, and reflection in a new version of the catalog. */
  static final List<CatalogTask> AFTER_CHANGES =
      List.of(
          sql(
              "partition",
              "CREATE TABLE extra PARTITION OF event FOR VALUES FROM (-1) TO (0)",
              "DROP TABLE extra"),
          new CatalogTask(
              "pg_catalog after DDL",
              connection -> {
                TEMPORARY.action.run(connection);
                DESCRIBE.action.run(connection);
              }));

  static CatalogTask sql(String name, String... statements) {
    return new CatalogTask(
        name,
        connection -> {
          try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
              if (statement.execute(sql)) {
                requireRows(statement.getResultSet());
              }
            }
          }
        });
  }

  private static void readMetadata(Connection connection) throws SQLException {
    DatabaseMetaData metadata = connection.getMetaData();
    requireRows(metadata.getTables(null, "main", "sales_order", null));
    requireRows(metadata.getColumns(null, "main", "sales_order", "%"));
    requireRows(metadata.getPrimaryKeys(null, "main", "sales_order"));
    requireRows(metadata.getImportedKeys(null, "main", "sales_order"));
    requireRows(metadata.getExportedKeys(null, "main", "customer"));
    requireRows(metadata.getIndexInfo(null, "main", "sales_order", false, true));
  }

  private static void requireRows(ResultSet rows) throws SQLException {
    try (rows) {
      int count = 0;
      while (rows.next()) {
        count++;
      }
      if (count == 0) {
        throw new SQLException("a catalog query has found no rows");
      }
    }
  }

  /** The median costs in two databases. */
  record Costs(long small, long large) {
    double ratio() {
      return (double) large / small;
    }
  }

  /** Runs the task in both databases by turns, and reads a meter around each run. */
  Costs measure(Connection small, Connection large, int runs, LongSupplier meter)
      throws SQLException {
    long[][] costs = new long[2][runs];
    for (int run = 0; run < runs; run++) {
      for (int side = 0; side < 2; side++) {
        long start = meter.getAsLong();
        action.run(side == 0 ? small : large);
        costs[side][run] = meter.getAsLong() - start;
      }
    }
    Arrays.stream(costs).forEach(Arrays::sort);
    return new Costs(costs[0][runs / 2], costs[1][runs / 2]);
  }
}
