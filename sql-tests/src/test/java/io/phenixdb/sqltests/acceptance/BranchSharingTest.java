package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Branches load their search indexes at the first use and share plans, and no answer shows it. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class BranchSharingTest {
  private static final List<String> SEARCHES =
      List.of(
          "SELECT id FROM doc ORDER BY v <-> '[7.1,0]' LIMIT 2",
          "SELECT id FROM doc WHERE MATCH (words) AGAINST ('w7') ORDER BY id",
          "SELECT b FROM GRAPH_TABLE (chain MATCH (x WHERE x.id = 6)-[IS step]->{1,2}(y) COLUMNS (y.id AS b)) ORDER BY b");
  private static final String ORIGINAL = "7 8, 7, 7 8";
  private static final String WITHOUT_7 = "8 6, , ";

  @Parameter boolean inMemory;
  @TempDir private Path folder;
  private final List<Connection> connections = new ArrayList<>();
  private Connection main;

  @BeforeEach
  void fill() throws SQLException {
    main = open("postgres");
    Answers.run(
        main,
        "CREATE TABLE doc (id INT PRIMARY KEY, successor INT, spare INT, words VARCHAR, v VECTOR(2))",
        "INSERT INTO doc SELECT i, i + 1, 0, 'w' || i, ARRAY[i, 0] FROM generate_series(1, 2500) AS s (i)",
        "CREATE VECTOR INDEX near ON doc (v)",
        "CREATE FULLTEXT INDEX ON doc (words)",
        """
        CREATE PROPERTY GRAPH chain VERTEX TABLES (doc KEY (id) PROPERTIES (id))
          EDGE TABLES (doc AS step KEY (id) SOURCE KEY (id) REFERENCES doc (id)
            DESTINATION KEY (successor) REFERENCES doc (id) NO PROPERTIES)
        """);
  }

  @AfterEach
  void close() throws SQLException {
    for (Connection connection : connections) {
      connection.close();
    }
  }

  private Connection open(String database) throws SQLException {
    String place = inMemory ? "mem:" + folder.getFileName() : folder.resolve("db").toString();
    connections.add(DriverManager.getConnection("jdbc:phenix:" + place + ";database=" + database));
    return connections.getLast();
  }

  private Connection branch(String name, String template) throws SQLException {
    Answers.run(main, "CREATE DATABASE " + name + " TEMPLATE " + template);
    return open(name);
  }

  private static String answer(Connection connection, String sql) throws SQLException {
    return String.join("", Answers.rows(connection, sql)).replace("| ", "").strip();
  }

  private static String searches(Connection connection) throws SQLException {
    List<String> answers = new ArrayList<>();
    for (String search : SEARCHES) {
      answers.add(answer(connection, search));
    }
    return String.join(", ", answers);
  }

  @Test
  void aSnapshotFromBeforeTheFirstWriteKeepsItsMatches() throws SQLException {
    Connection writer = branch("b", "postgres");
    Connection reader = open("b");
    reader.setAutoCommit(false);
    reader.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    assertEquals("2500", answer(reader, "SELECT count(*) FROM doc"));
    Answers.run(writer, "DELETE FROM doc WHERE id = 7", "CHECKPOINT");

    assertEquals(ORIGINAL, searches(reader));
    assertEquals(WITHOUT_7, searches(writer));
    assertEquals(ORIGINAL, searches(main));
  }

  @Test
  void unusedIndexesSurviveACheckpointAnotherBranchAndTheirTemplate() throws SQLException {
    Answers.run(branch("b", "postgres"), "CREATE TABLE other (n INT)", "CHECKPOINT");
    Connection second = branch("c", "b");
    Answers.run(main, "DROP DATABASE b WITH (FORCE)", "DELETE FROM doc", "CHECKPOINT");

    assertEquals(ORIGINAL, searches(second));
  }

  @Test
  void unusedIndexesFollowSchemaChanges() throws SQLException {
    Connection changed = branch("b", "postgres");
    Answers.run(
        changed,
        "ALTER TABLE doc DROP COLUMN spare",
        "ALTER TABLE doc ADD COLUMN extra INT DEFAULT 3",
        "DROP INDEX near",
        "CHECKPOINT");
    assertEquals(ORIGINAL, searches(changed));

    Connection emptied = branch("c", "postgres");
    Answers.run(emptied, "TRUNCATE doc", "CHECKPOINT");
    assertEquals(", , ", searches(emptied));
  }

  @Test
  void aPlanOfOneBranchIsNotUsedWhereTheCatalogDiffers() throws SQLException {
    Answers.run(main, "CREATE ROLE reader", "GRANT SELECT ON doc TO reader");
    Connection plain = branch("b", "postgres");
    Connection guarded = branch("c", "postgres");
    Connection revoked = branch("d", "postgres");
    Answers.run(plain, "CREATE VIEW own AS SELECT 1 AS n", "GRANT SELECT ON own TO reader");
    Answers.run(
        guarded,
        "CREATE VIEW own AS SELECT 2 AS n",
        "GRANT SELECT ON own TO reader",
        "ALTER TABLE doc ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY few ON doc USING (id < 3)");
    Answers.run(revoked, "REVOKE SELECT ON doc FROM reader");
    for (Connection each : List.of(plain, guarded, revoked)) {
      Answers.run(each, "SET ROLE reader");
    }
    String count = "SELECT count(*) FROM doc";
    String own = "SELECT n, current_database() FROM own";

    assertEquals("2500", answer(plain, count));
    assertEquals(
        "42501", assertThrows(SQLException.class, () -> answer(revoked, count)).getSQLState());
    assertEquals("2", answer(guarded, count));
    assertEquals("1 b", answer(plain, own));
    assertEquals("2 c", answer(guarded, own));
    assertEquals("b", answer(plain, "SELECT current_database()"));
    assertEquals("c", answer(guarded, "SELECT current_database()"));
  }
}
