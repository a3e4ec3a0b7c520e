package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Columns that the driver encrypts, beside a table with the same values in plain columns. */
@Tag("long")
class EncryptedColumnsTest {
  private static final String COLUMNS =
      "ssn:deterministic,note:randomized,pay:additive,bonus:additive,traits:additive:vector";

  @TempDir private Path folder;
  private Database database;
  private PhenixServer server;
  private Connection connection;
  private final StringBuffer log = new StringBuffer();

  private Connection connect(int seed) throws Exception {
    return connect(seed, "none");
  }

  private Connection connect(int seed, String compatibility) throws Exception {
    byte[] key = new byte[32];
    new Random(seed).nextBytes(key);
    Properties properties = new Properties();
    properties.setProperty(
        "columnKeyFile",
        Files.writeString(folder.resolve("key"), Base64.getEncoder().encodeToString(key) + "\r\n")
            .toString());
    properties.setProperty("encryptedColumns", COLUMNS);
    properties.setProperty("compatibility", compatibility);
    return DriverManager.getConnection(server.jdbcUrl(), properties);
  }

  @BeforeEach
  void start() throws Exception {
    database = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("data")));
    database.onNotedStatement(statement -> log.append(statement));
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
    connection = connect(1);
    rows("SET log_min_duration_statement = 0");
    rows(
        "CREATE TABLE staff (id INT PRIMARY KEY, team TEXT, ssn BYTEA UNIQUE, note BYTEA, pay BYTEA, bonus BYTEA, traits BYTEA)");
    rows(
        "INSERT INTO staff (id, team, ssn, note, pay, traits) VALUES (1, 'visible team', ?, ?, ?, ?), (2, 'b', ?, NULL, ?, ?)",
        "secret-ssn-1",
        "secret note",
        new BigDecimal("987654321.25"),
        new float[] {1, -2.5f},
        "secret-ssn-2",
        -7,
        new double[] {0.5, 4});
  }

  @AfterEach
  void stop() throws SQLException {
    connection.close();
    server.close();
    database.close();
  }

  private List<String> rows(String sql, Object... parameters) throws SQLException {
    List<String> values = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      for (ResultSet rows = statement.execute() ? statement.getResultSet() : null;
          rows != null && rows.next(); ) {
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          values.add(
              rows.getObject(i) instanceof BigDecimal number
                  ? number.stripTrailingZeros().toPlainString()
                  : String.valueOf(rows.getString(i)));
        }
      }
    }
    return values;
  }

  @Test
  void valuesComeBackAndTheServerKeepsNoPlaintext() throws Exception {
    assertEquals(
        List.of(
            "1",
            "visible team",
            "secret-ssn-1",
            "secret note",
            "987654321.25",
            "null",
            "[1.0, -2.5]"),
        rows("SELECT * FROM staff WHERE ssn = ?", "secret-ssn-1"));
    assertEquals(
        List.of("secret change"),
        rows(
            "UPDATE staff SET note = ? WHERE id > ? AND ssn IN (?, ?) RETURNING note AS n",
            "secret change",
            1,
            "secret-ssn-2",
            "secret-ssn-1"));
    assertEquals(
        List.of("2"),
        rows("SELECT COUNT(DISTINCT a.ssn) FROM staff a JOIN staff b ON a.ssn = b.ssn"));
    StringBuilder stored = new StringBuilder(log);
    for (String step : List.of("SELECT 1", "CHECKPOINT")) {
      rows(step);
      try (Stream<Path> files = Files.walk(folder.resolve("data"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          stored.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
      }
    }
    assertTrue(stored.indexOf("visible team", log.length()) > 0 && log.indexOf("UPDATE staff") > 0);
    assertFalse(stored.indexOf("secret") >= 0 || stored.indexOf("987654321") >= 0);
  }

  @Test
  void homomorphicResultsEqualThePlainOnes() throws Exception {
    assertEquals(
        List.of("[1.5, 1.5]", "5.25"),
        rows(
            "SELECT SUM(traits), SUM(INNER_PRODUCT(traits, ?)) FROM staff", new float[] {3, 0.5f}));
    rows("DELETE FROM staff");
    rows("CREATE TABLE plain (id INT, team TEXT, a DECIMAL(20, 3), b DECIMAL(20, 3))");
    Random random = new Random(1);
    for (int id = 0; id < 12; id++) {
      Object[] row = {
        id,
        "t" + id % 3,
        BigDecimal.valueOf(random.nextInt(), random.nextInt(4)),
        id % 3 == 0 ? null : BigDecimal.valueOf(random.nextInt(), 2)
      };
      rows("INSERT INTO staff (id, team, pay, bonus) VALUES (?, ?, ?, ?)", row);
      rows("INSERT INTO plain (id, team, a, b) VALUES (?, ?, ?, ?)", row);
    }
    for (String query :
        List.of(
            "SELECT team, SUM(pay), SUM(bonus) AS extra FROM staff GROUP BY team ORDER BY team",
            "SELECT 2.5 * pay - bonus * 3 FROM staff ORDER BY id",
            "SELECT SUM(-s.pay + id * bonus) FROM staff s",
            "SELECT SUM(pay) FROM staff WHERE id < 0")) {
      assertEquals(
          rows(query.replace("pay", "a").replace("bonus", "b").replace("staff", "plain")),
          rows(query),
          query);
    }
  }

  @Test
  void whatWouldSendPlaintextOrGiveAWrongAnswerIsRefused() {
    for (String sql :
        List.of(
            "SELECT id FROM staff WHERE ssn = 'secret'",
            "SELECT id FROM staff WHERE 'secret' = \"ssn\"",
            "SELECT id FROM staff WHERE ssn > ?",
            "SELECT id FROM staff WHERE ssn LIKE ?",
            "SELECT id FROM staff WHERE ssn = ? || 'secret'",
            "SELECT id FROM staff WHERE note = ?",
            "SELECT id FROM staff WHERE ssn IN (?, 'secret')",
            "SELECT id FROM staff WHERE ? IN (SELECT ssn FROM staff)",
            "SELECT id FROM staff ORDER BY ssn",
            "SELECT * FROM staff ORDER BY 3",
            "SELECT pay AS p FROM staff ORDER BY p",
            "SELECT DISTINCT note FROM staff",
            "SELECT MAX(pay) FROM staff",
            "SELECT SUM(pay) + 1 FROM staff",
            "SELECT SUM(pay * bonus) FROM staff",
            "SELECT SUM(DISTINCT pay) FROM staff",
            "SELECT length(note) FROM staff",
            "SELECT 1 FROM staff GROUP BY note",
            "SELECT team FROM staff GROUP BY team HAVING SUM(pay) > 1",
            "UPDATE staff SET note = 'secret'",
            "UPDATE staff SET note = ssn",
            "UPDATE staff SET (id, note) = (1, 'secret')",
            "INSERT INTO staff VALUES (3, 'c', 'secret')",
            "INSERT INTO staff (id, note) VALUES (3, ?), (4, 'secret')",
            "INSERT INTO staff (id, note) SELECT 3, 'secret'",
            "COPY staff FROM STDIN",
            "UPDATE staff SET note = r.note FROM jsonb_populate_record(NULL::staff, ?::jsonb) r",
            "UPDATE staff SET note = r.note FROM unnest(?::person[]) r",
            "MERGE INTO staff s USING read_csv('secret.csv') r ON s.id = r.id WHEN MATCHED THEN UPDATE SET note = r.note",
            "WITH r AS (SELECT (?::person).*) UPDATE staff SET note = r.note FROM r",
            "SELECT 1 FROM staff JOIN people(?) p USING (ssn)",
            "SELECT 1 FROM staff NATURAL JOIN people(?) p",
            "SELECT 1 FROM staff s (a, b, c) WHERE c = 'secret'",
            "SELECT 1 FROM staff FOR TIER (HOT) AS s (a, b, c) WHERE c = 'secret'",
            "WITH s (a, b, c) AS (SELECT * FROM staff) SELECT 1 FROM s WHERE c = 'secret'",
            "SELECT 1 FROM (TABLE staff) s (a, b, c) WHERE c = 'secret'",
            "SELECT 1 FROM staff s WHERE to_jsonb(s) ->> 'ssn' = 'secret'",
            "DELETE FROM staff WHERE staff = ?::staff",
            "SELECT 1 FROM staff s WHERE ROW(s.*) = ROW(1, 'a', 'secret')",
            "SELECT 1 WHERE (1, 'a', 'secret') IN (SELECT * FROM staff)",
            "SELECT * FROM staff EXCEPT VALUES (1, 'a', 'secret')",
            "CREATE TABLE other AS SELECT * FROM jsonb_to_record('secret') r (note BYTEA)",
            "UPDATE staff SET U&\"n\\006fte\" = 'secret'",
            "UPDATE staff SET id = 1 -- \r, note = 'secret'",
            "UPSERT INTO staff VALUES (3, 'c', 'secret')",
            "DO $$ BEGIN INSERT INTO staff VALUES (3, 'c', 'secret'); END $$",
            "CALL hire('secret')",
            "TRAVERSE reports FROM 'secret' DEPTH 1",
            "ENTANGLE reports KEY 'secret' WITH 'secret'",
            "{call hire('secret')}",
            "DO $$ BEGIN UPDATE staff SET note = 'secret'; END $$",
            "CREATE TABLE other (note TEXT)",
            "CREATE TABLE other (note BYTEA DEFAULT 'secret')",
            "CREATE UNIQUE INDEX ON staff (note)")) {
      SQLException refused = assertThrows(SQLException.class, () -> rows(sql), sql);
      assertEquals("0A000", refused.getSQLState(), sql);
      assertTrue(refused.getMessage().contains("encrypted"), sql);
    }
    assertEquals(-1, log.indexOf("secret"));
  }

  @Test
  void observeNeedsAPlainKey() throws SQLException {
    rows("CREATE TABLE citizen (ssn BYTEA PRIMARY KEY)");
    rows("CREATE TEMPORARY TABLE visitor (ssn BYTEA PRIMARY KEY)");
    for (String sql :
        List.of(
            "OBSERVE citizen KEY ?",
            "OBSERVE visitor KEY ?",
            "EXPLAIN ANALYZE OBSERVE main.citizen KEY ?")) {
      assertEquals(
          "0A000", assertThrows(SQLException.class, () -> rows(sql, "secret"), sql).getSQLState());
    }
    assertTrue(rows("OBSERVE staff KEY ?", 1).toString().contains("visible team"));
  }

  @Test
  void statementsThatCannotSendPlaintextRun() throws SQLException {
    rows("CREATE TABLE team (n INT)");
    rows("INSERT INTO team (n) VALUES (1)");
    for (String sql :
        List.of(
            "SELECT to_jsonb(t) ->> 'n' FROM team t",
            "SELECT * FROM team UNION SELECT 1",
            "SELECT n FROM staff, team WHERE team = 'b'",
            "SELECT id FROM staff JOIN unnest(ARRAY[1]) u (n) ON id = n",
            "WITH s AS (SELECT * FROM staff) SELECT min(id) FROM s",
            "SELECT min(s.id) FROM (SELECT * FROM staff) s WHERE EXISTS (SELECT * FROM staff)",
            "SELECT min(a.id) FROM staff a JOIN staff b USING (ssn)",
            "SELECT s.id FROM staff s WHERE id = 1 FOR UPDATE OF s",
            "SELECT id AS staff FROM staff WHERE id = 1",
            "INSERT INTO staff (id, note) VALUES (1, NULL) ON CONFLICT (id) DO UPDATE SET note = excluded.note RETURNING id")) {
      assertEquals(List.of("1"), rows(sql), sql);
    }
  }

  @Test
  void aWrongKeyAndADamagedValueAreDetected() throws Exception {
    assertEquals("28000", assertThrows(SQLException.class, () -> connect(2)).getSQLState());
    try (Connection plain = DriverManager.getConnection(server.jdbcUrl())) {
      plain
          .createStatement()
          .execute("UPDATE staff SET note = note || X'00', pay = X'00' WHERE id = 1");
    }
    assertEquals(
        "XX001",
        assertThrows(SQLException.class, () -> rows("SELECT note FROM staff")).getSQLState());
    assertEquals(
        "22023",
        assertThrows(SQLException.class, () -> rows("SELECT SUM(pay) FROM staff")).getSQLState());
    assertEquals(
        "22023",
        assertThrows(SQLException.class, () -> rows("UPDATE staff SET pay = ?", Double.NaN))
            .getSQLState());
  }

  @Test
  void theExampleOfTheManualRuns() throws Exception {
    rows("DROP TABLE staff");
    String page = Files.readString(Path.of("../docs/guides/encrypted-columns.md"));
    assertTrue(page.contains(COLUMNS));
    List<String> statements =
        List.of(page.split("```sql\n", -1)[1].split(";\n```", -1)[0].split(";\n", -1));
    rows(statements.get(0));
    rows(statements.get(1), 1, "078-05-1120", "on leave", 4_000, 500, new float[] {1, 2});
    assertEquals(List.of("on leave"), rows(statements.get(2), "078-05-1120"));
    assertEquals(List.of("4000", "48500"), rows(statements.get(3)));
    assertEquals(List.of("1", "11"), rows(statements.get(4), new float[] {3, 4}));
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "postgresql"})
  void generatedKeysAreDecryptedAndATextHoldsOneStatement(String compatibility) throws Exception {
    connection.close();
    connection = connect(1, compatibility);
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO staff (id, ssn) VALUES (3, ?)", Statement.RETURN_GENERATED_KEYS)) {
      insert.setString(1, "secret-ssn-3");
      assertEquals(1, insert.executeUpdate());
      ResultSet keys = insert.getGeneratedKeys();
      assertTrue(keys.next());
      // Only compatibility returns the whole row.
      assertEquals(
          compatibility.equals("none") ? "3" : "secret-ssn-3",
          keys.getString(compatibility.equals("none") ? "id" : "ssn"));
    }
    assertEquals(List.of("3"), rows("SELECT id FROM staff WHERE ssn = ?", "secret-ssn-3"));
    assertThrows(SQLException.class, () -> rows("SELECT 1; SELECT 2"));
  }
}
