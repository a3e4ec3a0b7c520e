package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the work of routines in allocated bytes, which copying and planning both multiply. */
class RoutineCostTest {
  /** Planning a statement allocates some hundred kilobytes. */
  private static final long WITHOUT_PLANNING_BYTES = 60_000;

  private Database database;
  private Session session;

  @BeforeEach
  void open(@TempDir Path directory) {
    database = EmbeddedDatabase.open(DatabaseOptions.at(directory));
    session = database.connect("me");
    run(session, "CREATE TABLE item (id INT PRIMARY KEY, name TEXT)");
    run(session, "INSERT INTO item SELECT g, 'n' || g FROM generate_series(1, 1000) g");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private static void assertAllocatesBelow(long limitBytes, Runnable work) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    work.run();
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(bytes < limitBytes, bytes + " bytes, not below " + limitBytes);
  }

  /** Runs a body that returns a number after {@code n} turns. */
  private void assertTurnsCost(long bytesPerTurn, int turns, long expected, String body) {
    run(
        session,
        "CREATE OR REPLACE FUNCTION f(n INT) RETURNS BIGINT LANGUAGE plpgsql AS $f$ "
            + body
            + " $f$");
    run(session, "SELECT f(5)");
    assertAllocatesBelow(
        bytesPerTurn * turns,
        () -> assertEquals(List.of(List.of(expected)), rows(session, "SELECT f(" + turns + ")")));
  }

  @Test
  void appendingToAVariableDoesNotCopyIt() {
    for (String value : List.of("array_append(a, i)", "a || i", "a || (random() * 9)::int")) {
      assertTurnsCost(
          5_000,
          20_000,
          20_000,
          "DECLARE a INT[] := '{}'; BEGIN FOR i IN 1..n LOOP a := "
              + value
              + "; END LOOP; RETURN cardinality(a); END");
    }
    assertTurnsCost(
        5_000,
        20_000,
        140_000,
        "DECLARE s TEXT := ''; BEGIN FOR i IN 1..n LOOP s := s || 'line ' || i % 10 || ';'; END LOOP; RETURN length(s); END");
  }

  @Test
  void anElementOfALongJsonArrayIsFoundWithoutReadingTheOthers() {
    assertTurnsCost(
        5_000,
        5_000,
        5_000,
        "DECLARE a JSONB := (SELECT jsonb_agg(jsonb_build_object('n', 1)) FROM generate_series(1, n)); s INT := 0;"
            + " BEGIN FOR i IN 0..n - 1 LOOP s := s + (a -> i -> 'n')::int; END LOOP; RETURN s; END");
  }

  @Test
  void dynamicStatementsThatDifferInLiteralsShareAPlan() {
    assertTurnsCost(
        WITHOUT_PLANNING_BYTES,
        500,
        125_250,
        "DECLARE s BIGINT := 0; v INT; BEGIN FOR i IN 1..n LOOP"
            + " EXECUTE format('SELECT id FROM item WHERE id = %s AND name = %L', i, 'n' || i) INTO v; s := s + v; END LOOP; RETURN s; END");
  }

  @Test
  void blocksThatDifferInLiteralsShareTheirPlans() {
    String block =
        "DO $$ DECLARE n TEXT; BEGIN SELECT name INTO STRICT n FROM item WHERE id = %s; IF n = '' THEN RAISE EXCEPTION 'empty'; END IF; END $$";
    IntStream.rangeClosed(1, 3).forEach(id -> run(session, block.formatted(id)));
    assertAllocatesBelow(
        200 * 3 * WITHOUT_PLANNING_BYTES,
        () -> IntStream.range(10, 210).forEach(id -> run(session, block.formatted(id))));
  }

  @Test
  void aCallResolvesNothingAgain() {
    run(
        session,
        "CREATE FUNCTION band(n INT) RETURNS INT LANGUAGE plpgsql AS $$ BEGIN IF n % 2 = 0 THEN RETURN 1; END IF; RETURN 3; END $$");
    assertTurnsCost(
        3_000,
        20_000,
        40_000,
        "BEGIN RETURN (SELECT sum(band(g)) FROM generate_series(1, n) g); END");
  }
}
