package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edges whose probabilities are learned, from reads to answers; the learner is called by hand. */
class LearnedEdgesTest extends LearningDatabase {
  private static final String PROBABILITIES =
      "SELECT a, b, ROUND(p, 3) FROM GRAPH_TABLE (memory MATCH (x)-[e IS knows]->(y)"
          + " COLUMNS (x.id AS a, y.id AS b, EDGE_PROBABILITY(e) AS p)) ORDER BY a, b";

  private void create() {
    prepare(session);
    run(session, "CREATE TABLE note (id INT PRIMARY KEY, body VARCHAR)");
    run(session, "CREATE TABLE knows (id INT PRIMARY KEY, a INT, b INT)");
    run(session, "INSERT INTO note VALUES (1, 'a'), (2, 'b'), (3, 'c'), (4, 'd'), (5, 'e')");
    run(session, "INSERT INTO knows VALUES (1, 1, 2), (2, 1, 3), (3, 1, 4), (4, 2, 3), (5, 3, 1)");
    run(
        session,
        "CREATE PROPERTY GRAPH memory VERTEX TABLES (note) EDGE TABLES (knows SOURCE KEY (a)"
            + " REFERENCES note (id) DESTINATION KEY (b) REFERENCES note (id) WITH (PROBABILITY"
            + " LEARNED))");
  }

  private void read(int... notes) {
    for (int note : notes) {
      rows(session, "SELECT body FROM note WHERE id = ?", note);
    }
    clock.now = clock.now.plusSeconds(10);
  }

  /** What the system table says, which reads no row of a note. */
  private double probability(int from, int to) {
    return (Double)
        value(
            session,
            "SELECT MAX(probability) FROM sys.learned_edges WHERE source_key = ? AND"
                + " destination_key = ?",
            "" + from,
            "" + to);
  }

  @Test
  void readingTogetherMakesEdgesLikely() {
    create();
    read(1, 2);
    read(3);
    assertEquals(2, database.engine().learnFromReads(), "1 to 2, 2 to 3 ten seconds later");
    assertEquals(1.5 / 2.5, probability(1, 2), 1e-4);
    assertEquals(0.5 / 2.5, probability(1, 3), 1e-4);
    for (int i = 0; i < 50; i++) {
      read(2, 1);
    }
    assertEquals(2, database.engine().learnFromReads());
    assertTrue(probability(1, 2) > 0.95, () -> "" + probability(1, 2));
    assertEquals(
        List.of(
            List.of("knows", "1", "2", 100L),
            List.of("knows", "1", "3", 0L),
            List.of("knows", "1", "4", 0L),
            List.of("knows", "2", "3", 2L)),
        rows(
            session,
            "SELECT edge_table, source_key, destination_key, times_used FROM sys.learned_edges"
                + " ORDER BY source_key, destination_key"));
    assertEquals(
        2.0, (Double) value(session, "SELECT SUM(probability) FROM sys.learned_edges"), 1e-9);
    assertEquals(0, database.engine().learnFromReads(), "what the learner reads teaches nothing");
    double likely = Math.round(1000 * probability(1, 2)) / 1000.0;
    assertEquals(List.of(1, 2, likely), rows(session, PROBABILITIES).getFirst());
  }

  @Test
  void aStatementAndATransactionReadTogetherToo() {
    create();
    rows(
        session, "SELECT body FROM note WHERE id = 1 UNION ALL SELECT body FROM note WHERE id = 4");
    assertEquals(1, database.engine().learnFromReads());
    clock.now = clock.now.plus(Duration.ofHours(1));
    run(session, "BEGIN");
    read(2, 3);
    run(session, "UPDATE note SET body = 'new' WHERE id IN (2, 3)");
    run(session, "COMMIT");
    assertEquals(1, database.engine().learnFromReads(), "also of rows that have changed since");
  }

  @Test
  void aLaterStatementOfATransactionUsesTheEdgesThatItSees() {
    create();
    try (Session other = database.connect("me")) {
      run(session, "BEGIN ISOLATION LEVEL READ COMMITTED");
      read(4);
      run(other, "INSERT INTO note VALUES (6, 'f')");
      run(other, "INSERT INTO knows VALUES (6, 4, 6)");
      read(6);
      run(session, "INSERT INTO note VALUES (7, 'g')");
      run(session, "INSERT INTO knows VALUES (7, 4, 7), (8, 7, 1)");
      read(7, 1);
      run(session, "COMMIT");
    }
    assertEquals(1, database.engine().learnFromReads(), "4 to 6; 1 came from 7, not from 4");
    assertEquals(1.5 / 2, probability(4, 6), 1e-4);
  }

  @Test
  void theLastReadsBeforeClosingAreLearned() {
    create();
    read(1, 3);
    database.close();
    open(true);
    assertEquals(0.6, probability(1, 3), 1e-3);
  }

  @Test
  void aBackupHoldsWhatWasLearned() {
    create();
    read(1, 3);
    database.engine().learnFromReads();
    List<List<Object>> learned = rows(session, PROBABILITIES);
    run(session, "BACKUP DATABASE TO '" + folder.resolve("backup") + "'");
    Path restored = folder.resolve("restored");
    run(session, "RESTORE DATABASE FROM '" + folder.resolve("backup") + "' TO '" + restored + "'");
    database.close();
    database = open(restored, true);
    session = database.connect("me");
    assertEquals(learned, rows(session, PROBABILITIES));
    assertEquals(0.6, (Double) learned.get(1).get(2), 1e-3);
  }

  @Test
  void whatWasLearnedSurvivesACrashAndIsForgottenWhenIdle() throws IOException {
    create();
    for (int i = 0; i < 10; i++) {
      read(1, 3);
    }
    assertEquals(2, database.engine().learnFromReads());
    List<List<Object>> learned = rows(session, PROBABILITIES);
    Path copy = folder.resolve("copy");
    try (Stream<Path> files = Files.walk(folder.resolve("db"))) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Files.copy(file, copy.resolve(folder.resolve("db").relativize(file).toString()));
      }
    }
    database.close();
    database = open(copy, true);
    session = database.connect("me");
    assertEquals(learned, rows(session, PROBABILITIES));
    assertEquals(List.of(), rows(session, "CHECK DATABASE"));
    run(session, "CHECKPOINT");
    clock.now = clock.now.plus(Duration.ofDays(300));
    double weaker = probability(1, 3);
    assertTrue(weaker > 0.5 && weaker < (Double) learned.get(1).get(2), () -> "" + weaker);
    clock.now = clock.now.plus(Duration.ofDays(20 * 365));
    assertEquals(List.of(), rows(session, "SELECT * FROM sys.learned_edges"));
    assertEquals(List.of(1, 3, 0.333), rows(session, PROBABILITIES).get(1));
    assertEquals(5L, value(session, "SELECT COUNT(*) FROM knows"));
  }

  @Test
  void activationSpreadsAlongWhatWasLearned() {
    create();
    String spread =
        "SELECT id FROM TABLE(SPREAD_ACTIVATION(GRAPH => 'memory', SEEDS => ARRAY[1], MAX_HOPS =>"
            + " 1, THRESHOLD => 0.1)) WHERE id > 1 ORDER BY activation DESC, id";
    assertEquals(List.of(List.of(2), List.of(3), List.of(4)), rows(session, spread));
    for (int i = 0; i < 20; i++) {
      read(1, 4);
    }
    database.engine().learnFromReads();
    assertEquals(List.of(List.of(4)), rows(session, spread));
    assertEquals(
        probability(1, 4) / 2,
        (Double)
            value(
                session,
                "SELECT activation FROM TABLE(SPREAD_ACTIVATION(GRAPH => 'memory', SEEDS =>"
                    + " ARRAY[1], MAX_HOPS => 1)) WHERE id = 4"),
        1e-9);
    assertEquals(
        List.of(List.of(2), List.of(3)),
        rows(session, spread.replace("0.1)", "0.24, VERTEX_WHERE => v.id <> 4)")));
  }

  @Test
  void severalTablesAndKeysOfSeveralColumnsLearnAndActivationIsSharedWhicheverWay() {
    create();
    run(session, "CREATE TABLE tag (word VARCHAR, lang VARCHAR, PRIMARY KEY (word, lang))");
    run(session, "CREATE TABLE tagged (note INT, word VARCHAR, lang VARCHAR)");
    run(session, "INSERT INTO tag VALUES ('cup', 'en'), ('tasse', 'de'), ('tasse', 'fr')");
    run(
        session,
        "INSERT INTO tagged VALUES (1, 'cup', 'en'), (1, 'tasse', 'de'), (1, 'tasse', 'fr'), (2,"
            + " 'tasse', 'fr')");
    run(session, "INSERT INTO knows VALUES (6, 1, 1), (7, 4, 1)");
    run(
        session,
        "ALTER PROPERTY GRAPH memory ADD VERTEX TABLES (tag) ADD EDGE TABLES (tagged SOURCE KEY"
            + " (note) REFERENCES note (id) DESTINATION KEY (word, lang) REFERENCES tag (word,"
            + " lang) WITH (PROBABILITY LEARNED))");
    for (int i = 0; i < 10; i++) {
      read(1, 4);
      read(1);
      rows(session, "SELECT * FROM note WHERE id = 1");
      rows(session, "SELECT * FROM tag WHERE word = 'tasse' AND lang = 'fr'");
      clock.now = clock.now.plusSeconds(10);
    }
    assertEquals(3, database.engine().learnFromReads(), "1 to 4, 4 to 1, 1 to a tag");
    assertEquals(
        List.of(List.of("(cup,en)", 0L), List.of("(tasse,de)", 0L), List.of("(tasse,fr)", 19L)),
        rows(
            session,
            "SELECT destination_key, times_used FROM sys.learned_edges WHERE edge_table = 'tagged'"
                + " ORDER BY 1"));
    for (String direction : List.of("OUT", "IN", "ANY")) {
      String spread =
          "FROM TABLE(SPREAD_ACTIVATION(GRAPH => 'memory', SEEDS => ARRAY['1'], MAX_HOPS => 1,"
              + " THRESHOLD => 0, DIRECTION => '"
              + direction
              + "'))";
      assertEquals(
          1.5, (Double) value(session, "SELECT SUM(activation) " + spread), 1e-9, direction);
      assertEquals(
          List.of(4),
          rows(session, "SELECT id " + spread + " WHERE id > 1 ORDER BY activation DESC LIMIT 1")
              .getFirst(),
          direction);
    }
  }

  @Test
  void aGraphKeepsWhatItHasLearnedWhenItChangesAndLosesItWhenItGoes() {
    create();
    read(1, 4);
    database.engine().learnFromReads();
    double learned = probability(1, 4);
    run(session, "ALTER PROPERTY GRAPH memory RENAME TO other");
    run(session, "ALTER PROPERTY GRAPH other RENAME TO memory");
    run(
        session,
        "ALTER PROPERTY GRAPH memory ADD EDGE TABLES (knows AS again SOURCE KEY (b) REFERENCES note"
            + " (id) DESTINATION KEY (a) REFERENCES note (id))");
    assertEquals(learned, probability(1, 4), 1e-4);
    run(session, "ALTER TABLE knows DROP COLUMN id CASCADE");
    assertEquals(0L, value(session, "SELECT COUNT(*) FROM sys.learned_edges"), "it went with id");
    run(
        session,
        "CREATE OR REPLACE PROPERTY GRAPH memory VERTEX TABLES (note) EDGE TABLES (knows SOURCE KEY"
            + " (a) REFERENCES note (id) DESTINATION KEY (b) REFERENCES note (id) WITH (PROBABILITY"
            + " LEARNED))");
    assertEquals(0L, value(session, "SELECT COUNT(*) FROM sys.learned_edges"));
    assertEquals(
        List.of(List.of("knows"), List.of("memory"), List.of("note")),
        rows(session, "SELECT table_name FROM sys.tables WHERE schema_name = 'main' ORDER BY 1"));
  }

  @Test
  void learningIsNoReasonForASerializableTransactionToFail() {
    create();
    read(1, 4);
    database.engine().learnFromReads();
    try (Session other = database.connect("other")) {
      run(other, "BEGIN ISOLATION LEVEL SERIALIZABLE");
      List<List<Object>> before = rows(other, PROBABILITIES);
      read(1, 4);
      assertTrue(database.engine().learnFromReads() > 0);
      assertEquals(before, rows(other, PROBABILITIES), "one snapshot");
      run(other, "INSERT INTO note VALUES (6, 'f')");
      run(other, "COMMIT");
    }
    assertEquals(6L, value(session, "SELECT COUNT(*) FROM note"));
  }

  @Test
  @Tag("long")
  void learningCanBeSwitchedOff() {
    create();
    read(1, 4);
    database.engine().learnFromReads();
    double learned = probability(1, 4);
    database.close();
    open(false);
    read(1, 4);
    assertEquals(0, database.engine().learnFromReads());
    assertEquals(learned, probability(1, 4), 1e-4);
  }

  private List<Object> percentsFromOne() {
    return rows(
            session,
            "SELECT CAST(ROUND(100 * p) AS INT) FROM GRAPH_TABLE (memory MATCH (x WHERE x.id = 1)-[e]->(y) COLUMNS (y.id, EDGE_PROBABILITY(e) AS p)) ORDER BY id")
        .stream()
        .map(List::getFirst)
        .toList();
  }

  private void hideFromTenant(String table, String visible) {
    run(session, "CREATE USER me SUPERUSER");
    run(session, "CREATE ROLE tenant");
    run(session, "GRANT SELECT ON note, knows TO tenant");
    run(session, "GRANT SELECT ON PROPERTY GRAPH memory TO tenant");
    run(session, "CREATE POLICY own ON %s USING (%s)".formatted(table, visible));
    run(session, "ALTER TABLE " + table + " ENABLE ROW LEVEL SECURITY");
    run(session, "SET ROLE tenant");
  }

  @ParameterizedTest
  @CsvSource({
    "note, id <> 3",
    "knows, b <> 3",
    "note, id NOT IN (SELECT b FROM knows WHERE a = 2)"
  })
  void probabilitiesAreSharesOfWhatTheReaderSees(String table, String visible) {
    create();
    script("BEGIN;" + reads(1, 2) + "COMMIT; BEGIN;" + reads(1, 3) + "COMMIT");
    database.engine().learnFromReads();
    hideFromTenant(table, visible);
    assertEquals(List.of(75, 25), percentsFromOne());
    assertEquals(
        "2 75 4 25",
        text(
            rows(session, "TRAVERSE memory FROM 1 DEPTH 2").stream()
                .map(row -> List.of(row.get(0), Math.round(100 * (Double) row.get(2))))
                .toList()));
    assertEquals(
        "2 0.375 4 0.125",
        text(
            rows(
                session,
                "SELECT id, ROUND(activation, 3) FROM TABLE(SPREAD_ACTIVATION(GRAPH => 'memory', SEEDS => ARRAY[1], THRESHOLD => 0)) WHERE id > 1 ORDER BY id")));
    assertEquals(
        "2 0.75 4 0.25",
        text(
            rows(
                session,
                "SELECT id, ROUND(distance, 3) FROM TABLE(SSSP(GRAPH => 'memory', SOURCE => 1, WEIGHT => EDGE_PROBABILITY(e))) WHERE distance > 0 ORDER BY id")));
  }

  @Test
  void rowsThatAPolicyHidesTrainNothing() {
    create();
    hideFromTenant("note", "id = 5");
    assertEquals(List.of(), rows(session, "SELECT body FROM note WHERE id IN (1, 3)"));
    assertEquals(0, database.engine().learnFromReads());
    run(session, "RESET ROLE");
    run(session, "ALTER TABLE note DISABLE ROW LEVEL SECURITY");
    assertEquals(List.of(33, 33, 33), percentsFromOne());
  }
}
