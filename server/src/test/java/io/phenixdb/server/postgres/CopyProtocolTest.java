package io.phenixdb.server.postgres;

import static io.phenixdb.server.postgres.WireClient.state;
import static io.phenixdb.server.postgres.WireClient.types;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.server.postgres.WireClient.Body;
import io.phenixdb.server.postgres.WireClient.Message;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** COPY in and out, by PostgreSQL's driver and by clients that fail in its middle. */
class CopyProtocolTest {
  private static final String ROWS = "1\tone\t[1,2]\n2\t\\N\t\\N\n3\ta\\tb\t[0,-0.5]\n";
  private RunningServer server;

  @BeforeEach
  void start() {
    server = RunningServer.start();
    server.run("CREATE TABLE t (id INT PRIMARY KEY, name TEXT, v VECTOR(2))");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private static CopyManager copy(Connection connection) throws SQLException {
    return connection.unwrap(PGConnection.class).getCopyAPI();
  }

  private String rows() throws SQLException, IOException {
    try (Connection connection = server.connect()) {
      StringWriter text = new StringWriter();
      copy(connection).copyOut("COPY (SELECT * FROM t ORDER BY id) TO STDOUT", text);
      return text.toString();
    }
  }

  @Test
  void textComesBackAsItWasSent() throws Exception {
    try (Connection connection = server.connect()) {
      assertEquals(3, copy(connection).copyIn("COPY t FROM STDIN", new StringReader(ROWS)));
    }
    assertEquals(ROWS, rows().replace(".0", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"csv", "csv, HEADER", "binary"})
  void otherFormatsFillATableAgain(String format) throws Exception {
    try (Connection connection = server.connect();
        var statement = connection.createStatement()) {
      copy(connection).copyIn("COPY t FROM STDIN", new StringReader(ROWS));
      String before = rows();
      ByteArrayOutputStream saved = new ByteArrayOutputStream();
      assertEquals(3, copy(connection).copyOut("COPY t TO STDOUT (FORMAT " + format + ")", saved));
      statement.execute("DELETE FROM t");
      assertEquals(
          3,
          copy(connection)
              .copyIn(
                  "COPY t FROM STDIN (FORMAT " + format + ")",
                  new ByteArrayInputStream(saved.toByteArray())));
      assertEquals(before, rows());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "csv", "csv, HEADER"})
  void identitiesComeBack(String format) throws Exception {
    server.run(
        "CREATE TABLE saved (name TEXT, id INT GENERATED ALWAYS AS IDENTITY (START WITH 7))",
        "CREATE TABLE loaded (name TEXT, id INT GENERATED ALWAYS AS IDENTITY)",
        "INSERT INTO saved (name) VALUES ('a')");
    try (Connection connection = server.connect()) {
      ByteArrayOutputStream saved = new ByteArrayOutputStream();
      copy(connection).copyOut("COPY saved TO STDOUT (FORMAT " + format + ")", saved);
      copy(connection)
          .copyIn(
              "COPY loaded FROM STDIN (FORMAT " + format + ")",
              new ByteArrayInputStream(saved.toByteArray()));
      // A text may also leave them out.
      copy(connection).copyIn("COPY loaded FROM STDIN", new StringReader("b\n"));
      StringWriter text = new StringWriter();
      copy(connection).copyOut("COPY (SELECT * FROM loaded ORDER BY name) TO STDOUT", text);
      assertEquals("a\t7\nb\t8\n", text.toString());
    }
  }

  @Test
  void theTriggerOfAViewTakesTheRows() throws Exception {
    server.run(
        "CREATE VIEW shouted AS SELECT upper(name) AS name, id FROM t",
        "CREATE FUNCTION store() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN IF NEW.id = 0 THEN RETURN NULL; END IF;"
            + " INSERT INTO t (id, name) VALUES (NEW.id, lower(NEW.name)); RETURN NEW; END$$",
        "CREATE TRIGGER store INSTEAD OF INSERT ON shouted FOR EACH ROW EXECUTE FUNCTION store()");
    try (Connection connection = server.connect()) {
      assertEquals(
          2,
          copy(connection)
              .copyIn("COPY shouted FROM STDIN", new StringReader("A\t1\nX\t0\nB\t2\n")));
      assertEquals(
          1,
          copy(connection)
              .copyIn("COPY shouted (id) FROM STDIN WHERE id > 3", new StringReader("3\n4\n")));
      assertEquals(
          "23505",
          assertThrows(
                  SQLException.class,
                  () ->
                      copy(connection)
                          .copyIn("COPY shouted FROM STDIN", new StringReader("C\t5\nD\t1\n")))
              .getSQLState());
    }
    assertEquals("1\ta\t\\N\n2\tb\t\\N\n4\t\\N\t\\N\n", rows());
  }

  @Test
  @Tag("long")
  void manyRowsPassInPieces() throws Exception {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < 50_000; i++) {
      text.append(i).append("\tname ").append(i).append("\t[1,2]\n");
    }
    try (Connection connection = server.connect()) {
      assertEquals(
          50_000, copy(connection).copyIn("COPY t FROM STDIN", new StringReader(text.toString())));
    }
    assertEquals(text.toString(), rows().replace(".0", ""));
  }

  @Test
  void aBadRowUndoesAllAndTheConnectionGoesOn() throws Exception {
    try (Connection connection = server.connect()) {
      assertEquals(
          "22P02",
          assertThrows(
                  SQLException.class,
                  () ->
                      copy(connection)
                          .copyIn("COPY t FROM STDIN", new StringReader("1\ta\t\\N\nx\ty\t\\N\n")))
              .getSQLState());
      ResultSet count = connection.createStatement().executeQuery("SELECT COUNT(*) FROM t");
      count.next();
      assertEquals(0, count.getInt(1));
    }
  }

  private static Body text(String rows) throws IOException {
    return new Body().raw(rows.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void aClientMayFailOrVanishInTheMiddle() throws Exception {
    try (WireClient client = new WireClient(server.port())) {
      client.begin("user", "me", "database", "memory");
      client.send('Q', new Body().string("COPY t FROM STDIN"));
      assertEquals('G', client.next().type());
      client.send('d', text("1\ta\t")).send('d', text("\\N\n"));
      List<Message> answers = client.send('f', new Body().string("no more")).untilReady();
      assertEquals("57014", state(answers));
      assertEquals("EZ", types(answers));
      client.send('Q', new Body().string("COPY t FROM STDIN"));
      assertEquals('G', client.next().type());
      client.send('d', text("1\ta\t\\N\n"));
    }
    assertEquals("", rows());
  }

  @Test
  void randomBinaryDataIsAnErrorAndNothingElse() throws Exception {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    try (Connection connection = server.connect()) {
      ByteArrayOutputStream good = new ByteArrayOutputStream();
      copy(connection).copyIn("COPY t FROM STDIN", new StringReader(ROWS));
      copy(connection).copyOut("COPY t TO STDOUT (FORMAT binary)", good);
      connection.createStatement().execute("DELETE FROM t");
      for (int i = 0; i < 200; i++) {
        byte[] bad = good.toByteArray().clone();
        int at = random.nextInt(bad.length);
        bad[at] ^= (byte) (1 << random.nextInt(8));
        try {
          copy(connection)
              .copyIn("COPY t FROM STDIN (FORMAT binary)", new ByteArrayInputStream(bad));
          connection.createStatement().execute("DELETE FROM t");
        } catch (SQLException e) {
          // No value, or one that is there already.
          assertTrue(e.getSQLState().matches("2[23].*"), "seed " + seed + ": " + e);
        }
      }
    }
  }

  @Test
  void binaryDataHasIdentitiesToo() throws Exception {
    try (Connection connection = server.connect()) {
      connection
          .createStatement()
          .execute("CREATE TABLE numbered (id INT GENERATED ALWAYS AS IDENTITY, n INT)");
      ByteArrayOutputStream data = new ByteArrayOutputStream();
      copy(connection).copyOut("COPY (SELECT 5, 7) TO STDOUT (FORMAT binary)", data);
      copy(connection)
          .copyIn(
              "COPY numbered FROM STDIN (FORMAT binary)",
              new ByteArrayInputStream(data.toByteArray()));
      StringWriter text = new StringWriter();
      copy(connection).copyOut("COPY numbered TO STDOUT", text);
      assertEquals("5\t7\n", text.toString());
      ByteArrayOutputStream saved = new ByteArrayOutputStream();
      copy(connection).copyOut("COPY numbered TO STDOUT (FORMAT binary)", saved);
      assertArrayEquals(data.toByteArray(), saved.toByteArray());
    }
  }

  @Test
  void theReturnedRowsOfAChangeAreCopied() throws Exception {
    try (Connection connection = server.connect()) {
      assertEquals(3, copy(connection).copyIn("COPY t FROM STDIN", new StringReader(ROWS)));
      StringWriter text = new StringWriter();
      assertEquals(
          3,
          copy(connection)
              .copyOut("COPY (DELETE FROM t RETURNING 'gone', 1) TO STDOUT (FORMAT csv)", text));
      assertEquals("gone,1\n".repeat(3), text.toString());
    }
    assertEquals("", rows());
  }
}
