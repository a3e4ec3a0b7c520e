package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageOptions;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A database whose clock and learner the test moves. */
abstract class LearningDatabase {
  @TempDir Path folder;
  final ManualClock clock = new ManualClock();
  Database database;
  Session session;

  static final class ManualClock extends Clock {
    Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }

    @Override
    public Instant instant() {
      return now;
    }
  }

  Database open(@Nullable Path directory, boolean learning) {
    StorageOptions storage =
        new StorageOptions(directory, true, Durability.ON, 10, 131_072, null, false, clock)
            .with(OperationOptions.defaults().withLearning(learning));
    return EmbeddedDatabase.open(new DatabaseOptions(storage, 64L << 20));
  }

  @BeforeEach
  void open() {
    open(true);
  }

  void open(boolean learning) {
    database = open(folder.resolve("db"), learning);
    session = database.connect("me");
  }

  @AfterEach
  void close() {
    database.close();
  }

  /** Prepares the empty database. */
  void prepare(Session first) {}

  /** Runs statements that semicolons separate. */
  static void script(Session session, String statements) {
    Arrays.stream(statements.split(";"))
        .filter(each -> !each.isBlank())
        .forEach(each -> rows(session, each));
  }

  void script(String statements) {
    script(session, statements);
  }

  /** Notes under row security, with learned links. Rows of the tenant 'all' are everybody's. */
  void createNotes(String option) {
    prepare(session);
    script(
        """
        CREATE USER me SUPERUSER;
        CREATE ROLE app;
        CREATE TABLE note (id INT PRIMARY KEY, tenant TEXT, body TEXT);
        CREATE TABLE link (a INT REFERENCES note ON DELETE CASCADE ON UPDATE CASCADE,
          b INT REFERENCES note ON DELETE CASCADE ON UPDATE CASCADE, PRIMARY KEY (a, b));
        CREATE PROPERTY GRAPH g VERTEX TABLES (note)
          EDGE TABLES (link SOURCE KEY (a) REFERENCES note DESTINATION KEY (b) REFERENCES note WITH (%s LEARNED));
        CREATE POLICY own ON note USING (tenant IN ('all', current_setting('app.tenant')));
        ALTER TABLE note ENABLE ROW LEVEL SECURITY;
        GRANT SELECT, INSERT, UPDATE, DELETE ON note, link TO app;
        GRANT SELECT ON PROPERTY GRAPH g TO app
        """
            .formatted(option));
  }

  /** The notes 1 to 4 of a tenant, with links from the first to the others. */
  void createStar(String tenant) {
    createNotes("PROBABILITY");
    script(
        "INSERT INTO note SELECT n, '%s', 'n' || n FROM generate_series(1, 4) AS n"
            .formatted(tenant));
    script("INSERT INTO link VALUES (1, 2), (1, 3), (1, 4)");
  }

  static String as(String tenant) {
    return "SET ROLE app; SET app.tenant = '" + tenant + "';";
  }

  /** A query for each of some notes. */
  static String reads(int... notes) {
    return Arrays.stream(notes)
        .mapToObj("SELECT body FROM note WHERE id = %d;"::formatted)
        .collect(Collectors.joining());
  }

  /** The used edges after the learner's turn, such as "1>2:5". */
  String used() {
    database.engine().learnFromReads();
    try (Session admin = database.connect("me")) {
      return text(
          rows(
              admin,
              "SELECT source_key || '>' || destination_key || ':' || times_used FROM sys.learned_edges WHERE times_used > 0 ORDER BY 1"));
    }
  }

  /** The probabilities of the edges that leave a note, in percent. */
  String percents(int note) {
    return text(
        rows(
            session,
            "SELECT CAST(ROUND(100 * p) AS INT) FROM GRAPH_TABLE (g MATCH (x WHERE x.id = ?)-[e]->(y) COLUMNS (y.id, EDGE_PROBABILITY(e) AS p)) ORDER BY id",
            note));
  }

  static String text(List<List<Object>> rows) {
    return rows.stream()
        .flatMap(List::stream)
        .map(String::valueOf)
        .collect(Collectors.joining(" "));
  }

  void pass(Duration time) {
    clock.now = clock.now.plus(time);
  }
}
