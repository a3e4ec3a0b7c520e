package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a tenant finds does not depend on the rows of other tenants. */
@Tag("long")
class TenantResultsTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 106);
  private static final int ROUNDS = 6;
  private static final int ROWS_PER_ROUND = 110;
  private static final String SCHEMA =
      """
      CREATE ROLE app;
      CREATE TABLE note (id INT PRIMARY KEY, tenant TEXT, title TEXT, body TEXT, e VECTOR(4)) PLACE;
      CREATE TABLE link (a INT, b INT);
      CREATE FULLTEXT INDEX ON note (body); CREATE FULLTEXT INDEX ON note (title);
      CREATE INDEX ON note (tenant);
      CREATE PROPERTY GRAPH g VERTEX TABLES (note) EDGE TABLES (link KEY (a, b)
        SOURCE KEY (a) REFERENCES note (id) DESTINATION KEY (b) REFERENCES note (id));
      CREATE POLICY own ON note USING (tenant = current_setting('app.tenant'));
      ALTER TABLE note ENABLE ROW LEVEL SECURITY;
      GRANT SELECT ON note, link TO app; GRANT SELECT ON PROPERTY GRAPH g TO app\
      """;

  @TempDir Path folder;

  private static void runAll(Session session, String script) {
    Stream.of(script.split(";")).forEach(sql -> run(session, sql));
  }

  /** Each tenant has other common words, and vectors in a place of its own. */
  private record Tenant(int number, Random random) {
    Tenant(int number) {
      this(number, new Random(SEED + number));
    }

    String words(int most) {
      return IntStream.rangeClosed(0, random.nextInt(most))
          .mapToObj(_ -> "word" + (7 * number + (int) Math.abs(12 * random.nextGaussian())) % 50)
          .collect(Collectors.joining(" "));
    }

    String vector(double shift) {
      return IntStream.range(0, 4)
          .mapToObj(_ -> Double.toString(5 * number + shift + random.nextGaussian()))
          .collect(Collectors.joining(",", "'[", "]'"));
    }

    void write(Session session, int round, double shift) {
      int first = 10_000 * number + round * ROWS_PER_ROUND;
      run(
          session,
          IntStream.range(first, first + ROWS_PER_ROUND)
              .mapToObj(id ->
                  "(%d, 't%d', '%s', '%s', %s)"
                      .formatted(id, number, words(3), words(90), vector(shift)))
              .collect(Collectors.joining(", ", "INSERT INTO note VALUES ", "")));
      run(
          session,
          "INSERT INTO link SELECT n, %d + n * 7 %% %d FROM generate_series(%d, %d) AS n"
              .formatted(first, ROWS_PER_ROUND, first, first + ROWS_PER_ROUND - 1));
      run(session, "DELETE FROM note WHERE id = " + (first + random.nextInt(ROWS_PER_ROUND)));
      run(
          session,
          "UPDATE note SET body = '%s' WHERE id = %d"
              .formatted(words(9), 10_000 * number + random.nextInt(ROWS_PER_ROUND)));
    }
  }

  /** Queries in which OWN stands for a condition that chooses the tenant. */
  private static List<String> queries(Tenant asker) {
    String words = asker.words(4);
    String match = "MATCH (body) AGAINST ('" + words + "')";
    return List.of(
        "SELECT id, %1$s FROM note WHERE OWN AND %1$s ORDER BY 2 DESC, 1".formatted(match),
        "SELECT %s AS s FROM note WHERE OWN ORDER BY s DESC LIMIT 10".formatted(match),
        "SELECT id, %s FROM note WHERE OWN AND id < 20 ORDER BY id".formatted(match),
        "SELECT %s + 2 * MATCH (title) AGAINST ('%s') AS s FROM note WHERE OWN ORDER BY s DESC LIMIT 10"
            .formatted(match, words),
        "SELECT b, %s FROM link JOIN note ON id = a WHERE OWN AND a < 20 ORDER BY 1, 2"
            .formatted(match),
        "SELECT MATCH (body) AGAINST ('wordx1 %s' WITH TYPOS) AS s FROM note WHERE OWN ORDER BY s DESC LIMIT 5"
            .formatted(words),
        "SELECT id FROM note WHERE OWN ORDER BY e <-> %s LIMIT 10".formatted(asker.vector(0)));
  }

  private static List<?> asTenant(Session session, String query) {
    run(session, "SET ROLE app");
    List<?> found = rows(session, query);
    run(session, "RESET ROLE");
    return found;
  }

  private List<Object> answers(String name, int tenants, int shards) {
    List<Object> answers = new ArrayList<>();
    List<Tenant> all = IntStream.range(0, tenants).mapToObj(Tenant::new).toList();
    Tenant asker = new Tenant(0, new Random(-SEED));
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve(name)));
        Session owner = database.connect("me")) {
      if (shards > 0) {
        run(owner, "ALTER DATABASE ADD SHARDS " + shards);
      }
      runAll(owner, SCHEMA.replace("PLACE", shards > 0 ? "DISTRIBUTED BY (id)" : ""));
      run(owner, "SET app.tenant = 't0'");
      for (int round = 0; round < ROUNDS; round++) {
        for (Tenant tenant : all.reversed()) {
          tenant.write(owner, round, tenant.number() == 0 && round == ROUNDS - 1 ? 1.5 : 0);
        }
        if (round == 3 && tenants > 1) {
          run(owner, "CHECKPOINT");
        }
        for (String query : queries(asker)) {
          List<?> found = asTenant(owner, query.replace("OWN", "true"));
          assertFalse(found.isEmpty(), query);
          assertEquals(found, rows(owner, query.replace("OWN", "tenant = 't0'")), query);
          answers.add(List.of(query, found));
        }
      }
      for (String algorithm : List.of("PAGERANK", "LEIDEN")) {
        String call = "SELECT * FROM TABLE(" + algorithm + "(GRAPH => 'g'%s)) ORDER BY id";
        List<?> found = asTenant(owner, call.formatted(""));
        assertEquals(found, rows(owner, call.formatted(", VERTEX_WHERE => v.tenant = 't0'")));
        answers.add(found);
      }
      answers.add(rows(owner, "SELECT * FROM sys.tenant_drift WHERE tenant = 't0'"));
      assertEquals(tenants, rows(owner, "SELECT * FROM sys.tenant_drift").size());
    }
    return answers;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aTenantGetsTheSameAnswersAloneAndBesideNineBusyOnes(int shards) {
    List<Object> alone = answers("alone", 1, shards);
    List<Object> beside = answers("beside", 10, shards);
    for (int i = 0; i < alone.size(); i++) {
      assertEquals(alone.get(i), beside.get(i), "seed " + SEED);
    }
  }

  @Test
  void theScoresOfSomeTenantsAreThoseOfATableWithTheirRows() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      runAll(
          session,
          """
          CREATE ROLE app;
          CREATE TABLE doc (id INT, org INT, open BOOLEAN, body TEXT); CREATE FULLTEXT INDEX ON doc (body);
          INSERT INTO doc SELECT n, n % 4, n = 3, repeat('cat ', n % 3) || repeat('dog ', n % 4 * n % 5) || 'x'
            FROM generate_series(1, 20000) AS n;
          CREATE TABLE two AS SELECT * FROM doc WHERE org IN (1, 2); CREATE FULLTEXT INDEX ON two (body);
          ALTER TABLE doc SET (tenant_column = org); GRANT SELECT ON doc TO app\
          """);
      String score = "SELECT MATCH (body) AGAINST ('cat dog') FROM %s WHERE id = 17 AND %s";
      Object ofTwo = value(session, score.formatted("two", "true"));
      Object ofAll = value(session, score.formatted("doc", "true"));
      assertNotEquals(ofTwo, ofAll);
      for (String condition :
          List.of(
              "org IN (1, 2)", "org = ANY ('{1,2}')", "org IN (0, 1, 2) AND org IN (1, 2, 3)")) {
        assertEquals(ofTwo, value(session, score.formatted("doc", condition)), condition);
      }
      assertEquals(ofAll, value(session, score.formatted("doc", "(org = 1 OR open)")));
      runAll(session, "BEGIN; DELETE FROM doc WHERE id > 100; INSERT INTO doc VALUES (0, 1)");
      assertNotEquals(ofTwo, value(session, score.formatted("doc", "org IN (1, 2)")));
      runAll(
          session,
          """
          ROLLBACK; ALTER TABLE doc ENABLE ROW LEVEL SECURITY;
          CREATE POLICY own ON doc USING (open OR org IN (2, (SELECT current_setting('app.org')::int)));
          CREATE POLICY admin ON doc USING (current_setting('app.org') = '9');
          SET ROLE app; SET app.org = 1\
          """);
      assertEquals(ofTwo, value(session, score.formatted("doc", "true")));
      run(session, "SET app.org = 9");
      assertEquals(ofAll, value(session, score.formatted("doc", "true")));
    }
  }

  @Test
  void aNewTenantIsNoDriftAndANewModelIs() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      runAll(session, SCHEMA.replace("PLACE", ""));
      List<Tenant> tenants = IntStream.range(0, 5).mapToObj(Tenant::new).toList();
      for (Tenant tenant : tenants) {
        IntStream.range(0, ROUNDS).forEach(round -> tenant.write(session, round, 0));
      }
      assertEquals(false, value(session, "SELECT drifted FROM sys.vector_health"));
      tenants.get(2).write(session, ROUNDS, 4);
      assertEquals(true, value(session, "SELECT drifted FROM sys.vector_health"));
      assertEquals("t2", value(session, "SELECT tenant FROM sys.tenant_drift WHERE drifted"));
    }
  }

  @Test
  void anAlgorithmOnOneTenantReadsOnlyItsVertices() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      runAll(session, SCHEMA.replace("PLACE", ""));
      runAll(
          session,
          """
          INSERT INTO note (id, tenant) SELECT x, 't' || x % 200 FROM generate_series(0, 19999) AS x;
          INSERT INTO link SELECT x, (x + 200) % 20000 FROM generate_series(0, 19999) AS x;
          SET ROLE app; SET app.tenant = 't5'\
          """);
      assertEquals(100L, value(session, "SELECT count(*) FROM TABLE(LEIDEN(GRAPH => 'g'))"));
      run(session, "RESET ROLE");
      assertEquals(
          200L,
          value(
              session,
              """
              SELECT count(*) FROM (VALUES ('t1'), ('t2')) AS t (name),
                TABLE(PAGERANK(GRAPH => 'g', VERTEX_WHERE => v.tenant = t.name))\
              """));
      Object read =
          value(
              session,
              "SELECT sum(hot_rows_read + warm_rows_read)::bigint FROM pg_stat_statements WHERE query LIKE '%GRAPH =>%'");
      assertTrue((Long) read <= 1_500, read + " rows were read");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "DISTRIBUTED BY (id)"})
  void aStatementChargesItsCpuTimeToItsTenant(String place) {
    String statements =
        """
        SELECT count(*) FROM note WHERE OWN
        SELECT body FROM note WHERE id = 17 AND OWN
        SELECT id FROM note WHERE OWN ORDER BY MATCH (body) AGAINST ('word') DESC LIMIT 3
        SELECT id FROM note WHERE OWN ORDER BY e <-> '[1,2,3,4]' LIMIT 3
        SELECT (SELECT max(title) FROM link JOIN note ON a = id WHERE OWN)
        UPDATE note SET title = 'new' WHERE OWN
        DELETE FROM note WHERE id < 0 AND OWN
        INSERT INTO note (id, tenant) VALUES (nextval('ids'), current_setting('app.tenant'))
        SELECT notes_of('t2')
        """;
    String charged = "SELECT string_agg(tenant, ' ') FROM sys.tenant_costs WHERE cpu_cores > 0";
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      if (!place.isEmpty()) {
        run(session, "ALTER DATABASE ADD SHARDS 2");
      }
      runAll(session, SCHEMA.replace("PLACE", place));
      runAll(
          session,
          """
          INSERT INTO note SELECT n, 't' || n % 5, '', 'word', '[0,0,0,1]' FROM generate_series(1, 500) AS n;
          CREATE SEQUENCE ids START 1000; GRANT ALL ON ids TO app; GRANT ALL ON note TO app; SET app.tenant = 't2'\
          """);
      run(
          session,
          "CREATE FUNCTION notes_of(t TEXT) RETURNS BIGINT LANGUAGE plpgsql"
              + " AS 'BEGIN RETURN (SELECT count(*) FROM note WHERE tenant = t); END'");
      for (String sql : statements.lines().toList()) {
        for (String role : List.of("NONE", "app")) {
          runAll(session, "SELECT pg_stat_statements_reset(); SELECT count(*) FROM note");
          assertNull(value(session, charged));
          run(session, "SET ROLE " + role);
          run(session, sql.replace("OWN", role.equals("app") ? "true" : "tenant = 't2'"));
          run(session, "RESET ROLE");
          assertEquals("t2", value(session, charged), role + ": " + sql);
        }
      }
    }
  }

  @Test
  void theCostOfATableIsDividedAmongItsTenants() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("me")) {
      runAll(
          session,
          """
          CREATE TABLE t (org INT, n BIGINT); ALTER TABLE t SET (tenant_column = org);
          INSERT INTO t SELECT NULLIF(LEAST(n % 4, 2), 0), n FROM generate_series(1, 4000) AS n\
          """);
      assertEquals(
          "1 1000 25, 2 2000 50, - 1000 25",
          value(
              session,
              """
              SELECT string_agg(concat_ws(' ', coalesce(tenant, '-'), row_count,
                round(100.0 * memory_bytes / (SELECT sum(memory_bytes) FROM sys.costs))), ', ' ORDER BY tenant)
              FROM sys.tenant_costs\
              """));
    }
  }
}
