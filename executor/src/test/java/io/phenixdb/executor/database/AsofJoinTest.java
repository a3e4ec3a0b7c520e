package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An ASOF join finds what comparing all pairs finds. */
final class AsofJoinTest {
  private static final List<String> CONDITIONS =
      List.of(
          "l.k = r.k",
          "l.k IS NOT DISTINCT FROM r.k",
          "l.k + 1 = r.k",
          "l.k = 1",
          "l.x > 3",
          "rx < 7",
          "r.x > l.x",
          "r.x * 2 <= l.x",
          "l.d < r.d",
          "l.s >= r.s",
          "r.x <> l.x",
          "MOD(r.x + l.x, 5) = 0",
          "(r.x = l.x OR r.k = l.k)",
          "r.x BETWEEN l.x - 1 AND l.x + 1",
          "l.t - r.t < 9",
          "r.t - l.t <= l.x",
          "r.t + 20 < l.t",
          "5 < r.t - l.t",
          "l.t - r.t + r.x < 9",
          "(rx <> 0 AND 20 / rx > l.x)",
          "(l.x <> 0 AND 20 / l.x > r.x)",
          "1 = 0");

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("me");

  @AfterEach
  void close() {
    database.close();
  }

  private void fill(String table, int rows, Random random) {
    run(session, "CREATE TABLE " + table + " (id INT, k INT, t INT, x INT, d DOUBLE, s VARCHAR)");
    String values =
        IntStream.range(0, rows)
            .mapToObj(id ->
                "(%s, %s, %s, %s, CAST(%s AS DOUBLE), 's' || %s)"
                    .formatted(
                        id,
                        number(random, 3),
                        number(random, 100),
                        number(random, 12),
                        random.nextInt(20) == 0 ? "'NaN'" : number(random, 100),
                        number(random, 30)))
            .collect(Collectors.joining(", "));
    run(session, "INSERT INTO " + table + " VALUES " + values);
  }

  private static String number(Random random, int bound) {
    return random.nextInt(12) == 0 ? "CAST(NULL AS INT)" : "" + random.nextInt(bound);
  }

  @Test
  void withAnyConditionsThePartnerIsTheNearestOfTheRowsThatMeetThem() {
    Random random = new Random(24);
    fill("l", 60, random);
    fill("right_rows", 150, random);
    run(session, "CREATE TABLE r AS SELECT *, x AS rx FROM right_rows ORDER BY id");
    for (int round = 0; round < 2 * CONDITIONS.size(); round++) {
      String on = CONDITIONS.get(round % CONDITIONS.size());
      for (int more = 0; more < 2 * (round / CONDITIONS.size()); more++) {
        on += " AND " + CONDITIONS.get(random.nextInt(CONDITIONS.size()));
      }
      String match = List.of(">=", ">", "<=", "<").get(random.nextInt(4));
      String kind = random.nextBoolean() ? "LEFT" : "";
      String where = random.nextInt(4) == 0 ? "r.x < l.x + 3" : "TRUE";
      String asof =
          "SELECT l.id, r.id FROM l %s ASOF JOIN r MATCH_CONDITION l.t %s r.t ON %s WHERE %s ORDER BY 1"
              .formatted(kind, match, on, where);
      String pairs =
          """
          SELECT l.id, r.id FROM l %s JOIN r ON l.t %s r.t AND %s
          QUALIFY ROW_NUMBER() OVER (PARTITION BY l.id ORDER BY %s) = 1 AND %s ORDER BY 1
          """
              .formatted(
                  kind,
                  match,
                  on,
                  match.startsWith(">") ? "r.t DESC, r.id DESC" : "r.t, r.id",
                  where);
      assertEquals(rows(session, pairs), rows(session, asof), asof);
    }
  }

  /** A sequence counts the pairs that are tried. Trying each candidate would make two million. */
  @Test
  void tolerancesAndBoundsThatNeverHoldDoNotTryEachRow() {
    run(session, "CREATE SEQUENCE tries");
    run(
        session,
        "CREATE TABLE s AS SELECT i, TIMESTAMP '2026-01-01 00:00' + i * INTERVAL '1' SECOND AS at FROM GENERATE_SERIES(1, 2000) AS g (i)");
    for (String on :
        List.of(
            "l.at - r.at < INTERVAL '1' SECOND",
            "r.at > l.at - INTERVAL '1' SECOND",
            "r.i + 1000000 < l.i",
            "l.i + 1 < 0")) {
      assertEquals(1999, pairsTried(on), on);
    }
    assertEquals(1999 * 1000, pairsTried("l.i * r.i < 0"), "neither a tolerance nor a bound");
  }

  private long pairsTried(String on) {
    long before = (Long) value(session, "SELECT nextval('tries')");
    assertEquals(
        0L,
        value(
            session,
            "SELECT COUNT(*) FROM s AS l ASOF JOIN s AS r MATCH_CONDITION l.at > r.at ON nextval('tries') + l.i + r.i > 0 AND "
                + on),
        on);
    return (Long) value(session, "SELECT nextval('tries')") - before - 1;
  }
}
