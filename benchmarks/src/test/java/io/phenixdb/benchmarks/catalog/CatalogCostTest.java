package io.phenixdb.benchmarks.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Work is counted in allocated bytes, which do not depend on the load of the machine. */
@Tag("long")
class CatalogCostTest {
  private static final List<CatalogTask> RARER_DEFINITIONS =
      List.of(
          CatalogTask.sql("role", "CREATE ROLE extra", "DROP OWNED BY extra", "DROP ROLE extra"),
          CatalogTask.sql(
              "schema name", "CREATE SCHEMA a", "ALTER SCHEMA a RENAME TO b", "DROP SCHEMA b"),
          CatalogTask.sql(
              "column of partitions",
              "ALTER TABLE event ADD extra INT",
              "ALTER TABLE event DROP extra"),
          CatalogTask.sql(
              "names of partitioned table",
              "ALTER TABLE event RENAME TO extra",
              "ALTER TABLE extra RENAME n TO m",
              "ALTER TABLE extra RENAME m TO n",
              "ALTER TABLE extra RENAME TO event"),
          CatalogTask.sql(
              "attached partition",
              "CREATE TABLE extra (n INT)",
              "ALTER TABLE event ATTACH PARTITION extra FOR VALUES FROM (-1) TO (0)",
              "ALTER TABLE event DETACH PARTITION extra",
              "DROP TABLE extra"));

  /**
   * After DDL, the ways in which psql, pgjdbc and object-relational mappers pass keys between
   * system tables.
   */
  private static final CatalogTask CLIENTS =
      CatalogTask.sql(
          "joins of clients",
          "COMMENT ON TABLE customer IS 'changed'",
          """
          SELECT conname FROM pg_constraint WHERE contype = 'f' AND confrelid IN
            (SELECT pg_partition_ancestors('customer'::regclass) UNION ALL VALUES ('customer'::regclass))
          """,
          """
          SELECT (SELECT typcollation FROM pg_type t WHERE t.oid = atttypid), col_description(c.oid, attnum),
            (SELECT seqstart FROM pg_sequence WHERE seqrelid = pg_get_serial_sequence(attrelid::regclass::text, attname)::regclass)
          FROM pg_class c LEFT JOIN pg_attribute ON attrelid = c.oid WHERE relname IN ('customer', 'sales_order')
          """,
          """
          SELECT attname FROM pg_class c JOIN (SELECT indrelid, unnest(indkey) AS n FROM pg_index) i ON indrelid = c.oid
          JOIN pg_attribute ON attrelid = c.oid AND attnum = n WHERE relname = ANY (ARRAY['customer'])
          """,
          "SELECT objid FROM pg_depend WHERE refobjid = 'sales_order'::regclass",
          """
          SELECT u.table_name FROM information_schema.table_constraints c
          JOIN information_schema.key_column_usage k USING (constraint_schema, constraint_name)
          JOIN information_schema.constraint_column_usage u USING (constraint_schema, constraint_name)
          WHERE c.table_name = 'sales_order'
          """);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE t (k TEXT) PARTITION BY LIST (k); CREATE TABLE rest PARTITION OF t DEFAULT; CREATE TABLE p# PARTITION OF t FOR VALUES IN ('tenant #')",
        "CREATE TABLE t (k INT) PARTITION BY HASH (k); CREATE TABLE p# PARTITION OF t FOR VALUES WITH (MODULUS 8192, REMAINDER #)",
        "CREATE TABLE t (k NUMERIC, n INT) PARTITION BY RANGE (k, (n + 1)); CREATE TABLE p# PARTITION OF t FOR VALUES FROM (#.5, 0) TO (#.5, MAXVALUE)",
        "CREATE TABLE t (k TEXT) PARTITION BY LIST (k); CREATE TABLE p# PARTITION OF t FOR VALUES IN ('tenant #')",
        "CREATE TABLE t (k DATE) PARTITION BY RANGE (k); CREATE TABLE p# PARTITION OF t FOR VALUES FROM (DATE '2020-01-01' + 2 * #) TO (DATE '2020-01-02' + 2 * #)",
        "CREATE TABLE t (k INT) PARTITION BY RANGE (k); CREATE TABLE rest PARTITION OF t DEFAULT; CREATE TABLE p# PARTITION OF t FOR VALUES FROM (#) TO (# + 1)"
      })
  void onePartitionCostsTheSameBesideMany(String script) throws SQLException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    List<String> statements = List.of(script.split("; "));
    try (Connection small = filled(statements, 5);
        Connection large = filled(statements, Integer.getInteger("phenix.partitions", 300))) {
      CatalogTask.Costs bytes =
          CatalogTask.sql(
                  "partition",
                  "DROP TABLE p2",
                  statements.getLast().replace("#", "2"),
                  "SELECT attname FROM pg_attribute WHERE attrelid = 'p2'::regclass")
              .measure(small, large, 7, threads::getCurrentThreadAllocatedBytes);
      assertTrue(bytes.ratio() < 1.3, bytes.toString());
    }
  }

  @Test
  void aCommitDoesNotVisitUnrelatedSearchIndexesAndGraphs() throws SQLException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    List<String> statements =
        List.of(
            "CREATE TABLE t# (id INT PRIMARY KEY, v VECTOR(2), body TEXT)",
            "CREATE VECTOR INDEX v# ON t# (v)",
            "CREATE FULLTEXT INDEX f# ON t# (body)",
            "CREATE PROPERTY GRAPH g# VERTEX TABLES (t#)");
    try (Connection small = filled(statements, 2);
        Connection large = filled(statements, 100)) {
      CatalogTask.Costs bytes =
          CatalogTask.sql("table", "CREATE TABLE extra (n INT)", "DROP TABLE extra")
              .measure(small, large, 7, threads::getCurrentThreadAllocatedBytes);
      assertTrue(bytes.ratio() < 1.3, bytes.toString());
    }
  }

  private static Connection filled(List<String> statements, int count) throws SQLException {
    Connection connection = CatalogShape.TABLES.open(0);
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        for (int i = 0; i < (sql.contains("#") ? count : 1); i++) {
          statement.execute(sql.replace("#", Integer.toString(i)));
        }
      }
    }
    return connection;
  }

  @ParameterizedTest
  @EnumSource(CatalogShape.class)
  void workOnOneTableDoesNotGrowWithTheCatalog(CatalogShape shape) throws SQLException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    List<String> growing = new ArrayList<>();
    try (Connection small = shape.open(5);
        Connection large = shape.open(300)) {
      for (List<CatalogTask> tasks :
          List.of(
              CatalogTask.DEFINITIONS,
              CatalogTask.REFLECTIONS,
              CatalogTask.AFTER_CHANGES,
              List.of(CLIENTS),
              RARER_DEFINITIONS)) {
        for (CatalogTask task : tasks) {
          CatalogTask.Costs bytes =
              task.measure(small, large, 7, threads::getCurrentThreadAllocatedBytes);
          if (bytes.ratio() > 2) {
            growing.add(task.name() + ": " + bytes);
          }
        }
      }
    }
    assertEquals(List.of(), growing);
  }

  @Test
  void viewsAreNotBoundAgainAfterUnrelatedChanges() throws SQLException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (Connection steady = CatalogShape.TABLES.open(100);
        Connection changing = CatalogShape.TABLES.open(100)) {
      CatalogTask task =
          new CatalogTask(
              "all columns",
              connection -> {
                try (Statement statement = connection.createStatement()) {
                  if (connection == changing) {
                    statement.execute("GRANT SELECT ON customer TO reader");
                  }
                  statement
                      .executeQuery(
                          "SELECT count(*) FROM sys.columns WHERE table_name LIKE 'items%'")
                      .next();
                }
              });
      CatalogTask.Costs bytes =
          task.measure(steady, changing, 5, threads::getCurrentThreadAllocatedBytes);
      assertTrue(bytes.ratio() < 4, bytes.toString());
    }
  }
}
