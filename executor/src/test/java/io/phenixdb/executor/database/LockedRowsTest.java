package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which rows a statement locks, without and with shards. The results are PostgreSQL's. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class LockedRowsTest {
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session holder = database.connect("me");
  private final Session other = database.connect("me");

  LockedRowsTest(boolean sharded) {
    if (sharded) {
      run(holder, "ALTER DATABASE ADD SHARDS 2");
    }
    String distribution = sharded ? " DISTRIBUTED BY (id)" : "";
    run(holder, "CREATE TABLE job (id INT PRIMARY KEY, team INT)" + distribution);
    run(holder, "CREATE TABLE team (id INT PRIMARY KEY)" + distribution);
    run(holder, "INSERT INTO job SELECT g, 1 + g % 2 FROM generate_series(1, 6) AS g");
    run(holder, "INSERT INTO team VALUES (1), (2), (3)");
    run(
        holder,
        "CREATE VIEW odd AS SELECT j.id, t.id AS team FROM job j JOIN team t ON t.id = j.team WHERE j.id % 2 = 1");
    run(holder, "CREATE VIEW oldest AS SELECT id FROM job ORDER BY id LIMIT 2");
    run(
        holder,
        "CREATE FUNCTION next_job() RETURNS INT LANGUAGE sql AS 'SELECT id FROM job ORDER BY id FOR UPDATE SKIP LOCKED'");
    run(holder, "BEGIN");
  }

  @AfterEach
  void close() {
    database.close();
  }

  /** The ids of the rows that another session cannot lock, or a dash. */
  private String locked(String table, int rows) {
    String free = "SELECT count(*) FROM (SELECT 1 FROM %s WHERE id = %s FOR UPDATE SKIP LOCKED) s";
    String ids =
        IntStream.rangeClosed(1, rows)
            .filter(id -> value(other, free.formatted(table, id)).equals(0L))
            .mapToObj(String::valueOf)
            .collect(Collectors.joining());
    return ids.isEmpty() ? "-" : ids;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          2      | -   | SELECT * FROM (SELECT id FROM job FOR UPDATE) s WHERE id = 2
          12     | -   | SELECT * FROM (SELECT id FROM job ORDER BY id FOR UPDATE) s LIMIT 2
          123456 | -   | SELECT * FROM (SELECT id FROM job FOR UPDATE) s ORDER BY -id LIMIT 1
          123    | -   | SELECT * FROM (SELECT id FROM job ORDER BY id LIMIT 3 FOR UPDATE) s WHERE id = 2
          123    | -   | SELECT id FROM job ORDER BY id LIMIT 1 OFFSET 2 FOR UPDATE
          6      | -   | SELECT id FROM (SELECT * FROM job) s ORDER BY id DESC LIMIT 1 FOR UPDATE
          123    | -   | SELECT id FROM (SELECT * FROM job ORDER BY id LIMIT 3) s WHERE id = 2 FOR UPDATE
          5      | 2   | SELECT id FROM odd ORDER BY id DESC LIMIT 1 FOR UPDATE
          3      | -   | SELECT o.id FROM odd o JOIN job USING (id) WHERE o.id = 3 FOR UPDATE OF job
          12     | -   | SELECT id FROM oldest WHERE id = 1 FOR UPDATE
          4      | 1   | SELECT j.id FROM job j JOIN team t ON t.id = j.team WHERE j.id = 4 FOR UPDATE OF t FOR KEY SHARE OF j
          56     | -   | SELECT t.id FROM team t, LATERAL (SELECT id FROM job WHERE team = t.id ORDER BY id DESC LIMIT 1 FOR UPDATE) j
          36     | 12  | SELECT t.id FROM team t, LATERAL (SELECT id FROM job WHERE id = t.id * 3) j FOR UPDATE
          45     | -   | SELECT (SELECT id FROM job WHERE id = t.id + 3 FOR UPDATE) FROM team t WHERE id < 3
          36     | -   | SELECT id FROM team t WHERE EXISTS (SELECT 1 FROM job WHERE id = t.id * 3 FOR UPDATE)
          1      | -   | SELECT EXISTS (SELECT 1 FROM job ORDER BY id FOR UPDATE)
          -      | -   | SELECT CASE WHEN id = 9 THEN (SELECT id FROM job WHERE id = 1 FOR UPDATE) END FROM team
          -      | 3   | SELECT id FROM team WHERE id IN (SELECT id FROM job WHERE id > 2) FOR UPDATE
          12     | -   | SELECT id FROM job, generate_series(1, 2) g WHERE id = g FOR UPDATE
          56     | -   | SELECT count(*) FROM (SELECT 1 FROM job WHERE id > 4 FOR UPDATE) s
          5      | -   | SELECT * FROM (SELECT id FROM job WHERE id = 5 FOR UPDATE) s UNION ALL SELECT id FROM team
          123456 | -   | WITH w AS (SELECT id FROM job FOR UPDATE) SELECT * FROM w WHERE id = 2
          1      | -   | WITH w AS (SELECT id FROM job ORDER BY id FOR UPDATE) SELECT * FROM w LIMIT 1
          -      | -   | WITH w AS (SELECT id FROM job FOR UPDATE) SELECT 1
          -      | 1   | WITH w AS (SELECT id FROM job WHERE id = 1) SELECT * FROM w JOIN team USING (id) FOR UPDATE
          4      | 3   | UPDATE team t SET id = id WHERE id = 3 AND EXISTS (SELECT 1 FROM job WHERE id = t.id + 1 FOR UPDATE)
          12     | -   | INSERT INTO team SELECT id + 10 FROM job ORDER BY id LIMIT 2 FOR UPDATE
          6      | -   | CREATE TABLE copied AS SELECT * FROM (SELECT id FROM job WHERE id = 6 FOR UPDATE) s
          1      | -   | SELECT next_job()
          6      | -   | DO $$ DECLARE n INT; BEGIN SELECT id INTO n FROM job ORDER BY id DESC FOR UPDATE; END $$
          123    | -   | DO $$ DECLARE n INT; BEGIN EXECUTE 'SELECT id FROM job WHERE id < 4 FOR UPDATE' INTO n; END $$
          12     | -   | DO $$ BEGIN PERFORM FROM job WHERE id < 3 FOR UPDATE; END $$
          """)
  void aClauseLocksTheRowsThatItsQueryIsAskedFor(String jobs, String teams, String statement) {
    run(holder, statement);
    assertEquals(jobs + " " + teams, locked("job", 6) + " " + locked("team", 3), statement);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | SELECT id FROM (SELECT * FROM job) s ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED
          3 | SELECT id FROM oldest ORDER BY id DESC LIMIT 1 FOR UPDATE SKIP LOCKED
          3 | SELECT id FROM odd ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED
          2 | SELECT * FROM (SELECT id FROM job ORDER BY id FOR UPDATE SKIP LOCKED) s LIMIT 1
          3 | SELECT j.id FROM team t, LATERAL (SELECT id FROM job WHERE team = t.id ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) j WHERE t.id = 2
          2 | SELECT next_job()
          """)
  void aLimitCountsTheRowsThatAreNotSkipped(String job, String query) {
    run(holder, "SELECT 1 FROM job WHERE id = 1 FOR UPDATE");
    assertEquals(job, String.valueOf(value(other, query)), query);
  }
}
