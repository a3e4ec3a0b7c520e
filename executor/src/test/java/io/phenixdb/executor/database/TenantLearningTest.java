package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One tenant learns the same alone and beside nine busy ones. */
@Tag("long")
class TenantLearningTest extends LearningDatabase {
  private static final int NOTES = 12;
  private static final int DAYS = 40;

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void probabilitiesAndActivationsAreIdentical(long seed) {
    Instant start = clock.now;
    List<List<Object>> alone = learned(seed, 1);
    database.close();
    clock.now = start;
    database = open(null, true);
    session = database.connect("me");
    assertEquals(alone, learned(seed, 10), "seed " + seed);
    assertTrue(alone.stream().map(List::getLast).distinct().count() > 100, "it has learned");
  }

  /**
   * What the first tenant sees after each day. All tenants share a session and a context's name.
   */
  private List<List<Object>> learned(long seed, int tenants) {
    createNotes("SHORTCUTS");
    List<Random> randoms = new ArrayList<>();
    for (int tenant = 0; tenant < tenants; tenant++) {
      randoms.add(new Random(100 * seed + tenant));
      run(
          session,
          "INSERT INTO note SELECT %d + n, 't%d', '' FROM generate_series(0, %d) AS n"
              .formatted(100 * tenant, tenant, NOTES - 1));
      run(
          session,
          "INSERT INTO link SELECT x.id, y.id FROM note x JOIN note y ON (x.id + y.id) %% 3 = %d AND x.id <> y.id WHERE x.tenant = 't%d' AND y.tenant = x.tenant ORDER BY 1, 2"
              .formatted(200 * tenant % 3, tenant));
    }
    script("SET ROLE app; SET learning_context = 'chat'");
    List<List<Object>> seen = new ArrayList<>();
    for (int day = 0; day < DAYS; day++) {
      for (int tenant = tenants - 1; tenant >= 0; tenant--) {
        use(tenant, day, randoms.get(tenant));
      }
      database.engine().learnFromReads();
      pass(Duration.ofDays(1));
      seen.addAll(
          rows(
              session,
              "SELECT * FROM GRAPH_TABLE (g MATCH (x)-[e]->(y) COLUMNS (x.id AS a, y.id AS b, EDGE_PROBABILITY(e) AS p)) ORDER BY a, b"));
      seen.addAll(
          rows(
              session,
              "SELECT id, activation FROM TABLE(SPREAD_ACTIVATION(GRAPH => 'g', SEEDS => ARRAY[1], THRESHOLD => 0)) ORDER BY id"));
    }
    return seen;
  }

  /**
   * The first tenant keeps its habits. The others change theirs, which favours a short half-life.
   */
  private void use(int tenant, int day, Random random) {
    script("SET app.tenant = 't" + tenant + "'");
    int first = 100 * tenant;
    for (int i = 0; i < (tenant == 0 ? 20 : 40); i++) {
      int note =
          tenant == 0
              ? Math.min(random.nextInt(NOTES), random.nextInt(NOTES))
              : (day + random.nextInt(4)) % NOTES;
      rows(session, "SELECT body FROM note WHERE id = ?", first + note);
    }
    rows(session, "SELECT body FROM note WHERE id IN (1, 2)");
    run(
        session,
        "CALL reinforce_edge('g', ?, ?, ?)",
        random.nextBoolean() ? 1 : first + 1,
        first + 2,
        random.nextGaussian());
  }
}
