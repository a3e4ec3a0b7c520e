package io.phenixdb.executor.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EntityStatementsTest {
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("");

  @BeforeEach
  void createGraph() {
    rows("CREATE TABLE note (id INT PRIMARY KEY, observe TEXT)");
    rows("CREATE TABLE link (a INT, b INT, PRIMARY KEY (a, b))");
    rows(
        "CREATE PROPERTY GRAPH memory VERTEX TABLES (note) EDGE TABLES (link SOURCE KEY (a) REFERENCES note DESTINATION KEY (b) REFERENCES note WITH (PROBABILITY LEARNED))");
    rows("INSERT INTO note VALUES (1, 'a'), (2, 'b'), (3, 'c'), (4, 'd')");
    rows("ENTANGLE memory KEY ? WITH ?", 1, 2);
    rows("ENTANGLE memory KEY 1 WITH 3");
    rows("ENTANGLE memory KEY 3 WITH 4 USING link");
  }

  @AfterEach
  void close() {
    database.close();
  }

  /** The first column of each row. */
  private List<String> rows(String sql, Object... parameters) {
    List<String> rows = new ArrayList<>();
    try (PreparedStatement statement = session.prepare(sql);
        Result result = statement.execute(List.of(parameters), 0, 0)) {
      for (Batch batch = result.columns().isEmpty() ? null : result.next();
          batch != null;
          batch = result.next()) {
        for (int row = 0; row < batch.size(); row++) {
          rows.add(database.values().toText(batch.column(0), row));
        }
      }
    }
    return rows;
  }

  @Test
  void theLikeliestPathsComeFirst() {
    rows("SELECT observe FROM note WHERE id = 1 UNION ALL SELECT observe FROM note WHERE id = 3");
    database.engine().learnFromReads();
    assertEquals(List.of("3", "4", "2"), rows("TRAVERSE memory FROM ? DEPTH 2", 1));
  }

  @Test
  void bothEndsMayShareTheTenant() {
    rows("CREATE TABLE entity (tenant TEXT, name TEXT, PRIMARY KEY (tenant, name))");
    rows("CREATE TABLE relation (tenant TEXT, a TEXT, b TEXT, PRIMARY KEY (tenant, a, b))");
    rows(
        "CREATE PROPERTY GRAPH g VERTEX TABLES (entity) EDGE TABLES (relation SOURCE KEY (tenant, a) REFERENCES entity (tenant, name) DESTINATION KEY (tenant, b) REFERENCES entity (tenant, name))");
    rows("INSERT INTO entity VALUES ('north', 'Ann'), ('north', 'Acme'), ('south', 'Bob')");
    rows("ENTANGLE g KEY ('north', 'Ann') WITH ('north', 'Acme')");
    rows("ENTANGLE g KEY ('north', 'Ann') WITH ('north', 'Acme')");
    rows("ENTANGLE g KEY ('north', 'Ann') WITH ('south', 'Bob')");
    assertEquals(List.of("(north,Ann,Acme)"), rows("SELECT relation::text FROM relation"));
  }

  @Test
  void privilegesAndRowSecurityApply() {
    assertEquals(3, rows("OBSERVE note KEY ?", 1).size());
    rows("CREATE ROLE ann");
    rows("GRANT SELECT ON note, link TO ann");
    rows("CREATE POLICY most ON note USING (id <> 3)");
    rows("ALTER TABLE note ENABLE ROW LEVEL SECURITY");
    rows("SET ROLE ann");
    assertEquals(1, rows("OBSERVE note KEY 1").size());
    assertEquals(
        "42501",
        assertThrows(DatabaseException.class, () -> rows("ENTANGLE memory KEY 2 WITH 4")).code());
    rows("RESET ROLE");
    rows("GRANT SELECT ON PROPERTY GRAPH memory TO ann");
    rows("SET ROLE ann");
    assertEquals(2, rows("OBSERVE note KEY 1").size());
    assertEquals(List.of("2"), rows("TRAVERSE memory FROM 1 DEPTH 3"));
  }

  @Test
  void keysOfSeveralColumnsAreRows() {
    assertEquals(1, rows("OBSERVE link KEY (1, 2)").size());
    assertEquals(
        "42601", assertThrows(DatabaseException.class, () -> rows("OBSERVE link KEY 1")).code());
  }

  @Test
  void readingARowPrefetchesTheRowsThatAreEntangledWithIt() {
    rows("CREATE TABLE page (id INT PRIMARY KEY, body TEXT)");
    rows("CREATE TABLE shows (a INT, b INT, PRIMARY KEY (a, b))");
    rows(
        "CREATE PROPERTY GRAPH site VERTEX TABLES (note, page) EDGE TABLES (shows SOURCE KEY (a) REFERENCES note DESTINATION KEY (b) REFERENCES page WITH (PROBABILITY LEARNED))");
    rows("INSERT INTO page VALUES (9, 'cold')");
    rows("ALTER TABLE page SET TIER COLD");
    rows("ENTANGLE site KEY 4 WITH 9");
    database.engine().learnFromReads();
    String reads = "SELECT blocks_hit + blocks_read FROM sys.cache_use WHERE table_name = 'page'";
    List<String> before = rows(reads);
    rows("SELECT observe FROM note WHERE id = 2");
    database.engine().learnFromReads();
    assertEquals(before, rows(reads));
    rows("SELECT observe FROM note WHERE id = 4");
    database.engine().learnFromReads();
    assertNotEquals(before, rows(reads));
  }
}
