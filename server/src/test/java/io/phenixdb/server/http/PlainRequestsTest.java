package io.phenixdb.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.PlainHttp;
import io.phenixdb.jdbc.wire.SettingsCodec;
import io.phenixdb.jdbc.wire.WireOutput;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The driver's short requests are answered without Jetty's handlers, to the same effect. */
@Tag("long")
class PlainRequestsTest {
  private static final byte[] PING =
      FrameProtocol.request(FrameProtocol.Operation.PING, "c").toByteArray();

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));

  @AfterEach
  void close() {
    server.close();
    database.close();
  }

  private static String request(byte[] message, int clientPort) {
    byte[] head = PlainHttp.requestHead("/frames", "localhost", message.length, "t", clientPort);
    return new String(head, ISO_8859_1) + new String(message, ISO_8859_1);
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
  }

  /** Reads a response that reports success; returns whether it came without the handlers. */
  private static boolean receivePlain(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    String head = "";
    while (!head.endsWith("\r\n\r\n")) {
      head += (char) in.readByte();
    }
    assertTrue(head.startsWith("HTTP/1.1 200") && head.contains("X-Request-Id"), head);
    int length = Integer.parseInt(head.replaceAll("(?s).*Content-Length: (\\d+).*", "$1"));
    assertEquals(FrameProtocol.OK, in.readNBytes(length)[0]);
    return PlainHttp.readResponseHead(head.getBytes(ISO_8859_1), 0, head.length()) != null;
  }

  private Socket open(boolean direct) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
    socket.setTcpNoDelay(true);
    WireOutput open = FrameProtocol.request(FrameProtocol.Operation.OPEN, "c");
    SettingsCodec.writeProperties(open, Map.of());
    open.putByte(ValueKind.values().length)
        .putByte(FrameProtocol.SIZED_INTEGERS | FrameProtocol.CURRENT_FORMAT);
    send(socket, request(open.toByteArray(), direct ? socket.getLocalPort() : 1));
    assertFalse(receivePlain(socket));
    return socket;
  }

  @Test
  void requestsOfBothFormsShareAConnection() throws IOException {
    try (Socket socket = open(true)) {
      String ping = request(PING, 0);
      int plain = 0;
      for (int cut = 1; cut < ping.length(); cut++) {
        send(socket, ping);
        plain += receivePlain(socket) ? 1 : 0;
        send(socket, ping + ping.substring(0, cut));
        assertFalse(receivePlain(socket));
        send(socket, ping.substring(cut));
        assertFalse(receivePlain(socket));
      }
      assertTrue(plain > 0);
    }
  }

  @Test
  void requestsThroughAProxyGoToTheHandlers() throws IOException {
    try (Socket socket = open(false)) {
      for (int i = 0; i < 20; i++) {
        send(socket, request(PING, 0));
        assertFalse(receivePlain(socket));
      }
    }
  }

  @Test
  void aShortRequestMayHaveAnAnswerThatFillsTheSocket() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        PreparedStatement query = connection.prepareStatement("SELECT REPEAT('x', ?)")) {
      for (int length : new int[] {16_300, 7_000_000, 1, 9_000_000, 0}) {
        query.setInt(1, length);
        assertEquals("x".repeat(length), row(query).getString(1));
      }
    }
  }

  private static ResultSet row(PreparedStatement query) throws SQLException {
    ResultSet rows = query.executeQuery();
    assertTrue(rows.next());
    return rows;
  }

  @Test
  void aLookupByKeyFollowsItsTable() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id INT PRIMARY KEY, n NUMERIC, a INT[], s TEXT)");
      statement.execute("INSERT INTO t VALUES (1, NULL, NULL, NULL), (2, 1.50, ARRAY[3], 'x')");
      PreparedStatement query = connection.prepareStatement("SELECT * FROM t WHERE id = ?");
      query.setInt(1, 3);
      assertFalse(query.executeQuery().next());
      query.setInt(1, 1);
      assertNull(row(query).getObject("s"));
      query.setInt(1, 2);
      assertEquals("1.50", row(query).getBigDecimal("n").toString());
      assertNotNull(row(query).getArray("a"));
      assertEquals("0100E", assertThrows(SQLException.class, query::executeUpdate).getSQLState());
      statement.execute("ALTER TABLE t ADD COLUMN later INT DEFAULT 7");
      assertEquals(7, row(query).getInt("later"));
      assertEquals(7, row(query).getInt("later"));
      connection.setAutoCommit(false);
      statement.execute("UPDATE t SET s = 'own' WHERE id = 2");
      assertEquals("own", row(query).getString("s"));
      connection.rollback();
      assertEquals("x", row(query).getString("s"));
      statement.execute("DROP TABLE t");
      assertEquals("42P01", assertThrows(SQLException.class, query::executeQuery).getSQLState());
    }
  }
}
