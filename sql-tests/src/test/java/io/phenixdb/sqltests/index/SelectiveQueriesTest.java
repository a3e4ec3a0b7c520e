package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.storage.column.batch.Batch;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random selective queries give PostgreSQL's rows, and read few rows wherever it does. */
@Tag("long")
class SelectiveQueriesTest {
  private static final int TEAMS = 4_000;
  private static final Pattern SCAN =
      Pattern.compile(
          "(?:Seq|Heap|Index|Only) Scan (?:Backward )?(?:using \\w+ )?on .*actual .*rows=([\\d.]+) loops=(\\d+)");
  private static final Pattern REMOVED = Pattern.compile("Rows Removed by Filter: (\\d+)");

  /** Its subquery stops early, but the one inside that scans, so the plan is its own fallback. */
  private static final String NESTED_SCAN =
      """
      SELECT id, (SELECT v FROM (SELECT id, (SELECT count(*) FROM account a WHERE a.parent = t.id
        AND EXISTS (SELECT 1 FROM post p WHERE p.v = a.v)) AS v
        FROM (SELECT id FROM team ORDER BY id LIMIT 30) t) c WHERE c.id = s.parent)
      FROM account s WHERE parent = 17 ORDER BY id\
      """;

  private final SelectiveQueries queries =
      new SelectiveQueries(Long.getLong("phenix.test.seed", 1), TEAMS);

  @Test
  void readsAtMostTenTimesTheRowsOfPostgresPlusOneBatch() throws Exception {
    int count = Integer.getInteger("phenix.test.queries", 200);
    List<String> wasteful = new ArrayList<>();
    int selective = 0;
    try (TestPostgres server = TestPostgres.startWithDefaults();
        Connection postgres = DriverManager.getConnection(server.url("postgres"));
        Connection own = DriverManager.getConnection("jdbc:phenix:mem:")) {
      Sql.execute(postgres, queries.schema("") + "SET jit = off;\nSET statement_timeout = 200;\n");
      Sql.execute(own, queries.schema(""));
      for (int i = 0; i < count; i++) {
        String sql = queries.next();
        double needed = rowsReadByPostgres(postgres, sql);
        if (needed < 1_000) {
          selective++;
          Sql.execute(postgres, "SET statement_timeout = 0");
          assertEquals(Sql.rows(postgres, sql), Sql.rows(own, sql), sql);
          Sql.execute(postgres, "SET statement_timeout = 200");
          String plan = Sql.analyzed(own, sql);
          if (Sql.rowsRead(plan) > 10 * needed + Batch.TARGET_ROWS) {
            wasteful.add(
                "%d rows against %.0f: %s%n%s%n".formatted(Sql.rowsRead(plan), needed, sql, plan));
          }
        }
      }
    }
    wasteful.sort(Comparator.comparingInt(String::length));
    String summary = wasteful.size() + " of " + selective + " selective queries read too many rows";
    System.out.println(summary);
    assertTrue(
        selective > count / 4 && wasteful.size() <= selective * 0.005,
        summary + "\n" + String.join("\n", wasteful));
  }

  @Test
  void shardsGiveTheRowsOfOneDatabase() throws SQLException {
    SelectiveQueries small = new SelectiveQueries(Long.getLong("phenix.test.seed", 2), 600);
    try (Connection plain = DriverManager.getConnection("jdbc:phenix:mem:");
        Connection sharded = DriverManager.getConnection("jdbc:phenix:mem:")) {
      Sql.execute(plain, small.schema("") + "SET enable_rewrites = off");
      Sql.execute(sharded, "ALTER DATABASE ADD SHARDS 3;\n" + small.schema("DISTRIBUTED BY (id)"));
      for (int i = 0; i < Integer.getInteger("phenix.test.queries", 100); i++) {
        String sql = i == 0 ? NESTED_SCAN : small.next();
        assertEquals(Sql.rows(plain, sql), Sql.rows(sharded, sql), sql);
      }
    }
  }

  /** Infinite for a query that it does not finish soon: some of its plans are quadratic. */
  private static double rowsReadByPostgres(Connection postgres, String sql) throws SQLException {
    String plan;
    try {
      plan = Sql.analyzed(postgres, sql);
    } catch (SQLException e) {
      assertEquals("57014", e.getSQLState(), e.getMessage());
      return Double.POSITIVE_INFINITY;
    }
    double rows = 0;
    for (String node : plan.split("->")) {
      Matcher scan = SCAN.matcher(node);
      Matcher removed = REMOVED.matcher(node);
      if (scan.find() && !node.contains("Bitmap Index Scan")) {
        rows +=
            (Double.parseDouble(scan.group(1))
                    + (removed.find() ? Long.parseLong(removed.group(1)) : 0))
                * Long.parseLong(scan.group(2));
      }
    }
    return rows;
  }
}
