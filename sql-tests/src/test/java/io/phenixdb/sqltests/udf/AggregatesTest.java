package io.phenixdb.sqltests.udf;

import static io.phenixdb.executor.udf.JavaFunction.aggregate;
import static io.phenixdb.executor.udf.SqlType.BIGINT;
import static io.phenixdb.executor.udf.SqlType.BOOLEAN;
import static io.phenixdb.executor.udf.SqlType.VARCHAR;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.executor.udf.Aggregator;
import io.phenixdb.executor.udf.Arguments;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AggregatesTest extends InMemory {
  /** Joins texts in the order in which they come; NULL is a question mark. */
  private static final class Chain implements Aggregator<String> {
    final StringBuilder text = new StringBuilder();

    @Override
    public void add(Arguments row) {
      text.append(row.isNull(0) ? "?" : row.get(0, VARCHAR));
    }

    @Override
    public String result() {
      return text.toString();
    }

    @Override
    public long sizeBytes() {
      return 64 + text.capacity();
    }
  }

  private final AtomicInteger merges = new AtomicInteger();

  @BeforeEach
  void register() throws SQLException {
    db.register(
        Total.named("total"),
        aggregate("serial_total", List.of(BIGINT), BIGINT, Total::new),
        aggregate("all_chained", List.of(VARCHAR), VARCHAR, Chain::new).calledOnNullInput(),
        aggregate(
            "chained",
            List.of(VARCHAR),
            VARCHAR,
            Chain::new,
            (first, later) -> {
              merges.incrementAndGet();
              first.text.append(later.text);
            }));
  }

  private void fill(int rows) throws SQLException {
    db.run(
        "CREATE TABLE t AS SELECT i, i % 5 AS g, NULLIF(i % 11, 0) AS n, CAST(NULLIF(i % 10, 0) AS VARCHAR) AS s"
            + " FROM generate_series(1, "
            + rows
            + ") AS v (i)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT #(n), #(DISTINCT n), #(n) FILTER (WHERE g = 1), #(i), #(n) FILTER (WHERE g = 9), #(NULL + 1) FROM t",
        "SELECT #(n), count(*) FROM t WHERE i < 0",
        "SELECT n, #(n), #(DISTINCT g), #(10 / g) FILTER (WHERE g > 0) FROM t GROUP BY n HAVING #(i) > 0 ORDER BY #(i), n",
        "SELECT g, n, #(i) FROM t GROUP BY ROLLUP (g, n) ORDER BY 1, 2, 3",
        "SELECT i, #(n) OVER (PARTITION BY g), #(n) OVER (PARTITION BY g ORDER BY i), #(n) OVER (ORDER BY n) FROM t ORDER BY i",
        "SELECT i, #(n) OVER (ORDER BY i ROWS BETWEEN 30 PRECEDING AND 1 PRECEDING) FROM t ORDER BY i",
        "SELECT i, #(n) FILTER (WHERE g = 2) OVER (ORDER BY i), #(DISTINCT n) OVER (PARTITION BY g) FROM t ORDER BY i",
        "SELECT i, (SELECT #(b.n) FROM t b WHERE b.i = a.i + 290) FROM t a ORDER BY i",
        "SELECT a.g, #(b.n) FROM t a JOIN t b ON a.n = b.g GROUP BY a.g ORDER BY 1",
        "SELECT #(x) FROM (SELECT #(n) AS x FROM t GROUP BY i % 7 UNION ALL SELECT 1) u"
      })
  void aJavaSumEqualsTheBuiltInOne(String template) throws SQLException {
    fill(300);
    db.expectSame(template.replace("#", "sum"), template.replace("#", "total"));
    db.expectSame(template.replace("#", "sum"), template.replace("#", "serial_total"));
  }

  @Test
  void rowsComeInTheRequestedOrder() throws SQLException {
    fill(5000);
    db.expectSame(
        "SELECT g, string_agg(s, '' ORDER BY n DESC NULLS LAST, i), string_agg(DISTINCT s, '' ORDER BY s) FROM t GROUP BY g ORDER BY g",
        "SELECT g, chained(s ORDER BY n DESC NULLS LAST, i), chained(DISTINCT s ORDER BY s) FROM t GROUP BY g ORDER BY g");
    db.expect(
        "21?9",
        "SELECT all_chained(s) FROM (SELECT s FROM t WHERE i BETWEEN 9 AND 12 ORDER BY i DESC) x");
    db.expect("null", "SELECT chained(s ORDER BY i) FROM t WHERE i < 0");
  }

  @Test
  void partsAreMergedInTheOrderOfTheirRows() throws SQLException {
    assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two processors");
    fill(100_000);
    String sql = "SELECT g, md5(chained(s)), total(n) FROM t GROUP BY g ORDER BY g";
    db.expectSame("SELECT g, md5(string_agg(s, '')), sum(n) FROM t GROUP BY g ORDER BY g", sql);
    assertTrue(merges.get() > 0);
  }

  @Test
  void groupsThatExceedTheWorkMemorySpill() throws SQLException {
    fill(30_000);
    db.run("SET work_mem = '64kB'");
    String template =
        "SELECT count(*), sum(x * k) FROM (SELECT i % 9973 AS k, #(n) AS x FROM t GROUP BY 1) y";
    db.expectSame(template.replace("#", "sum"), template.replace("#", "total"));
    String plan = db.rows("EXPLAIN ANALYZE " + template.replace("#", "total"));
    assertTrue(plan.contains("Aggregate total(") && plan.contains("spilled"), plan);
  }

  @Test
  void aStateThatOutgrowsTheMemoryFailsTheStatement() throws SQLException {
    class Hungry extends Total {
      @Override
      public long sizeBytes() {
        return sum << 40;
      }
    }
    db.register(aggregate("hungry", List.of(BIGINT), BIGINT, Hungry::new));
    db.refuse("53200", "SELECT hungry(i) FROM generate_series(1, 10) AS v (i)");
  }

  @Test
  void anAggregateSeesTheTimeoutAndMayFail() throws SQLException {
    class Endless implements Aggregator<Long> {
      @Override
      public void add(Arguments row) {
        while (row.get(0, BOOLEAN)) {
          row.checkCancelled();
        }
      }

      @Override
      public Long result() throws IOException {
        throw new IOException("no result");
      }
    }
    db.register(aggregate("endless", List.of(BOOLEAN), BIGINT, Endless::new));
    db.refuse("38000", "SELECT endless(FALSE)");
    db.run("SET statement_timeout = 50");
    db.refuse("57014", "SELECT endless(TRUE)");
  }

  @Test
  void overloadsAndSqlFunctionsWork() throws SQLException {
    db.register(aggregate("total", List.of(VARCHAR), VARCHAR, Chain::new));
    fill(3);
    db.run("CREATE FUNCTION alone(x INT) RETURNS BIGINT LANGUAGE sql AS $$ SELECT total(x) $$");
    db.expect("6|123", "SELECT total(i), total(s) FROM t");
    db.expect("4", "SELECT alone(4)");
  }

  @Test
  void gapFillingAndPathsTakeIt() throws SQLException {
    fill(3);
    db.run(
        "CREATE TABLE stop (id INT PRIMARY KEY)",
        "INSERT INTO stop VALUES (1), (2), (3), (4)",
        "CREATE TABLE leg AS SELECT i, i + 1 AS next FROM t",
        "CREATE PROPERTY GRAPH route VERTEX TABLES (stop) EDGE TABLES (leg KEY (i)"
            + " SOURCE KEY (i) REFERENCES stop (id) DESTINATION KEY (next) REFERENCES stop (id))");
    for (String template :
        List.of(
            "SELECT time_bucket_gapfill(2, i, 0, 8) AS b, #(n), locf(#(n)) FROM t GROUP BY 1 ORDER BY 1",
            "SELECT * FROM GRAPH_TABLE (route MATCH (a WHERE a.id = 1)-[e]->{1,3}(b) COLUMNS (b.id, #(e.i) AS s)) ORDER BY 1")) {
      db.expectSame(template.replace("#", "sum"), template.replace("#", "total"));
    }
  }

  @Test
  void misuseIsRefused() throws SQLException {
    fill(3);
    db.run("CREATE VIEW summary AS SELECT total(n) FROM t");
    db.refuse("55000", "DELETE FROM summary");
    db.refuse("42803", "SELECT i FROM t WHERE total(n) > 0");
    db.refuse("42803", "SELECT i, total(n) FROM t");
    db.refuse("42803", "SELECT total(total(n)) FROM t");
    db.refuse("42883", "SELECT total(n) WITHIN GROUP (ORDER BY i) FROM t");
    db.refuse("0A000", "SELECT total(x => n) FROM t");
    db.refuse("0A000", "SELECT chained(s ORDER BY i) OVER () FROM t");
    db.refuse("0A000", "SELECT all_chained(s) FILTER (WHERE i > 1) OVER () FROM t");
    assertThrows(
        IllegalArgumentException.class, () -> aggregate("none", List.of(), BIGINT, Total::new));
  }
}
