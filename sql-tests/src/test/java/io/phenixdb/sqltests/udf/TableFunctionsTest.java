package io.phenixdb.sqltests.udf;

import static io.phenixdb.executor.udf.JavaFunction.table;
import static io.phenixdb.executor.udf.SqlType.BIGINT;
import static io.phenixdb.executor.udf.SqlType.INTEGER;
import static io.phenixdb.executor.udf.SqlType.VARCHAR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.executor.udf.TableColumn;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TableFunctionsTest extends InMemory {
  private final AtomicInteger opened = new AtomicInteger();
  private final AtomicInteger closed = new AtomicInteger();

  private <T> Stream<T> counted(Stream<T> rows) {
    opened.incrementAndGet();
    return rows.onClose(closed::incrementAndGet);
  }

  @BeforeEach
  void register() throws SQLException {
    db.register(
        table(
            "count_from",
            List.of(BIGINT),
            BIGINT,
            row -> counted(Stream.iterate(row.get(0, BIGINT), n -> n + 1))),
        table(
            "read_words",
            List.of(VARCHAR),
            List.of(new TableColumn("word", VARCHAR), new TableColumn("letters", BIGINT)),
            row ->
                counted(
                    Stream.of(row.get(0, VARCHAR).split(" ", -1))
                        .filter(word -> !word.isEmpty())
                        .map(word ->
                            new @Nullable Object[] {
                              word, word.equals("-") ? null : word.length()
                            }))));
    db.run(
        "SET statement_timeout = 20000",
        "CREATE TABLE t (id INT, s VARCHAR)",
        "INSERT INTO t VALUES (1, 'a bc'), (2, ''), (3, NULL), (4, '-')");
  }

  @AfterEach
  void everyStreamWasClosedOnce() {
    assertEquals(opened.get(), closed.get());
  }

  @Test
  void rowsHaveTheDeclaredColumns() throws SQLException {
    db.expect("a|1, bc|2", "SELECT word, letters FROM read_words('a bc')");
    db.expect(
        "bc|2|2", "SELECT * FROM read_words('a bc') WITH ORDINALITY AS w (x, y, n) WHERE n = 2");
    db.expect("a|1", "SELECT * FROM TABLE(read_words('a'))");
    db.expect("0", "SELECT count(*) FROM read_words(NULL)");
    db.expect(
        "a|1|7, null|null|8", "SELECT * FROM ROWS FROM (read_words('a'), generate_series(7, 8))");
    db.expect("1|(a,1), 1|(bc,2), 4|(-,)", "SELECT id, read_words(s) FROM t ORDER BY id");
    db.run("CREATE VIEW words AS SELECT id, read_words(s) AS word FROM t");
    db.refuse("55000", "DELETE FROM words");
    db.refuse("0A000", "INSERT INTO t (id) VALUES (count_from(1))");
    db.refuse("0A000", "SELECT 1 FROM t WHERE count_from(1) > 0");
  }

  @Test
  void aLateralCallRunsForEachRow() throws SQLException {
    db.expect(
        "1|a|1, 1|bc|2, 4|-|null", "SELECT id, w.* FROM t, LATERAL read_words(s) w ORDER BY 1, 2");
    db.expect(
        "1|a, 1|bc, 2|null, 3|null, 4|-",
        "SELECT id, word FROM t LEFT JOIN LATERAL read_words(s) w ON TRUE ORDER BY 1, 2");
    db.expect(
        "1|3, 2|null, 3|null, 4|null",
        "SELECT id, (SELECT sum(letters) FROM read_words(s)) FROM t ORDER BY 1");
  }

  @Test
  void anEndlessStreamIsClosedUnderLimit() throws SQLException {
    for (JavaFunction.Volatility volatility : JavaFunction.Volatility.values()) {
      JavaFunction function =
          table(
              "count_from",
              List.of(BIGINT),
              BIGINT,
              row -> counted(Stream.iterate(row.get(0, BIGINT), n -> n + 1)));
      db.register(
          switch (volatility) {
            case IMMUTABLE -> function.immutable();
            case STABLE -> function.stable();
            case VOLATILE -> function;
          });
      db.expect("5, 6", "SELECT count_from FROM count_from(5) LIMIT 2");
      db.expect("5000", "SELECT n FROM count_from(1) AS n WHERE n % 5000 = 0 LIMIT 1");
      db.expect("1|1, 1|2", "SELECT id, n FROM t, count_from(id) AS n LIMIT 2");
      db.expect(
          "1|1, 1|2, 2|2, 2|3",
          "SELECT id, n FROM t, LATERAL (SELECT n FROM count_from(id) AS n LIMIT 2) x WHERE id < 3 ORDER BY 1, 2");
      db.expect("true", "SELECT EXISTS (SELECT 1 FROM count_from(1))");
      assertEquals(opened.get(), closed.get());
    }
    assertTrue(opened.get() > 0);
  }

  @Test
  void anAbandonedResultClosesItsStream() throws SQLException {
    try (Statement statement = db.connection().createStatement();
        ResultSet rows = statement.executeQuery("SELECT * FROM count_from(1)")) {
      assertTrue(rows.next());
      assertEquals(1, opened.get());
    }
  }

  @Test
  void aFailureOrTheTimeoutClosesTheStream() throws SQLException {
    List<TableColumn> columns = List.of(new TableColumn("n", INTEGER));
    db.register(
        table("failing", List.of(), INTEGER, _ -> counted(Stream.of(1, 0).map(n -> 1 / n))),
        table(
            "too_wide", List.of(), columns, _ -> counted(Stream.<Object[]>of(new Object[] {1, 2}))),
        table(
            "mistyped", List.of(), columns, _ -> counted(Stream.<Object[]>of(new Object[] {"1"}))),
        table(
            "unclosable",
            List.of(),
            INTEGER,
            _ ->
                counted(Stream.of(1))
                    .onClose(() -> {
                      throw new IllegalStateException("stuck");
                    })));
    db.refuse("38000", "INSERT INTO t (id) SELECT * FROM failing()");
    db.refuse("42804", "SELECT * FROM too_wide()");
    db.refuse("42804", "SELECT * FROM mistyped()");
    db.refuse("38000", "SELECT * FROM unclosable()");
    db.refuse("22012", "SELECT 1 / (n - 3) FROM count_from(1) AS n");
    db.expect("4", "SELECT count(*) FROM t");
    db.run("SET statement_timeout = 200");
    db.refuse("57014", "SELECT count(*) FROM count_from(1)");
  }
}
