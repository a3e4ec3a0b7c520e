package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.jdbc.spi.ExecutionOptions;
import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.value.ValueKind;
import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.FrameProtocol.Operation;
import io.phenixdb.jdbc.wire.ParameterCodec;
import io.phenixdb.jdbc.wire.SettingsCodec;
import io.phenixdb.jdbc.wire.WireOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.AbstractHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that do not keep to the protocol: the server answers or hangs up, and serves on. */
@Tag("long")
class HostileClientsTest {
  /** A test that waits for so long has failed. */
  private static final int HANG_MILLIS = 60_000;

  private static final int MUTATIONS = 3_000;

  private static Database database;
  private static PhenixServer server;

  @BeforeAll
  static void start() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
  }

  @AfterAll
  static void stop() {
    server.close();
    database.close();
  }

  @AfterEach
  void theServerIsHealthy() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT 41 + 1")) {
      assertTrue(row.next());
      assertEquals(42, row.getInt(1));
    }
  }

  /** What comes back for bytes on a new connection, until the server closes it. */
  private static String exchange(byte[] bytes, boolean end) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket.setSoTimeout(HANG_MILLIS);
      socket.getOutputStream().write(bytes);
      if (end) {
        socket.shutdownOutput();
      }
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'\u0001\u0002\u0003 garbage\r\n\r\n', 400",
    "'GET / HTTP/9.9\r\n\r\n', 505",
    "'GET /health HTTP/1.1\r\n\r\n', 400",
    "'POST /frames HTTP/1.1\r\nHost: x\r\nContent-Length: -1\r\n\r\n', 400",
    "'POST /frames HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n', 400",
    "'POST /frames HTTP/1.1\r\nHost: x\r\nContent-Length: 99999999999\r\n\r\nSELECT', 413",
    "'POST /frames HTTP/1.1\r\nHost: x\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n', 411"
  })
  void requestsThatAreNoneAreRefused(String request, int status) throws IOException {
    String answer = exchange(request.getBytes(StandardCharsets.ISO_8859_1), false);
    assertTrue(answer.startsWith("HTTP/1.1 " + status), answer);
  }

  @Test
  void headersThatNeverEndAreCutOff() throws IOException {
    String endless = "GET / HTTP/1.1\r\nHost: x\r\nX-Long: " + "a".repeat(1 << 16);
    String answer = exchange(endless.getBytes(StandardCharsets.ISO_8859_1), true);
    assertTrue(answer.startsWith("HTTP/1.1 431"), answer);
  }

  @Test
  void halfARequestDoesNothing() throws IOException {
    String half = "POST /frames HTTP/1.1\r\nHost: x\r\nContent-Length: 1000\r\n\r\nSELECT";
    String answer = exchange(half.getBytes(StandardCharsets.ISO_8859_1), true);
    assertTrue(answer.startsWith("HTTP/1.1 400"), answer);
  }

  @Test
  void whoSendsDropByDropIsCutOff() throws Exception {
    try (SlowServer slow = new SlowServer(HANG_MILLIS, SlowServer::readAll);
        Socket socket = slow.connect()) {
      OutputStream out = socket.getOutputStream();
      out.write(
          "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 60000000\r\n\r\n"
              .getBytes(StandardCharsets.ISO_8859_1));
      IOException cutOff = null;
      while (cutOff == null && socket.getInputStream().available() == 0) {
        try {
          out.write(1);
        } catch (IOException e) {
          cutOff = e;
        }
      }
      if (cutOff == null) {
        byte[] answer = socket.getInputStream().readNBytes(12);
        assertEquals("HTTP/1.1 408", new String(answer, StandardCharsets.ISO_8859_1));
      }
    }
  }

  @Test
  void whoDoesNotReadLosesTheConnection() throws Exception {
    try (SlowServer slow = new SlowServer(50, SlowServer::writeWithoutEnd);
        Socket socket = slow.connect()) {
      ask(socket);
      assertInstanceOf(IOException.class, slow.failure.get());
    }
  }

  @Test
  void whoReadsTooSlowlyLosesTheConnection() throws Exception {
    try (SlowServer slow = new SlowServer(HANG_MILLIS, SlowServer::writeWithoutEnd);
        Socket socket = slow.connect()) {
      ask(socket);
      InputStream in = socket.getInputStream();
      byte[] few = new byte[512];
      while (!slow.failure.isDone() && in.read(few) >= 0) {
        Thread.onSpinWait();
      }
      assertTrue(
          slow.failure.get().toString().contains("reads more slowly"),
          slow.failure.get()::toString);
    }
  }

  private static void ask(Socket socket) throws IOException {
    socket
        .getOutputStream()
        .write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
  }

  /** A server by whose clock a second passes whenever bytes have moved. */
  private static final class SlowServer extends AbstractHandler implements AutoCloseable {
    final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final Server server = new Server();
    private final ServerConnector connector =
        new ServerConnector(
            server,
            new SteadyConnection.Factory(
                new HttpConfiguration(),
                new ClientPresence(connectionId -> {}, System::nanoTime),
                null));
    private final AtomicLong clock = new AtomicLong();
    private final Exchange exchange;

    /** What it does with a request until it fails. */
    interface Exchange {
      void run(HttpServletRequest request, HttpServletResponse response) throws IOException;
    }

    SlowServer(int waitMillis, Exchange exchange) throws Exception {
      this.exchange = exchange;
      connector.setHost("127.0.0.1");
      server.addConnector(connector);
      StalledClientHandler handler =
          new StalledClientHandler(
              waitMillis, Integer.MAX_VALUE, () -> clock.addAndGet(1_000_000_000));
      handler.setHandler(this);
      server.setHandler(handler);
      server.start();
    }

    Socket connect() throws IOException {
      return new Socket(InetAddress.getLoopbackAddress(), connector.getLocalPort());
    }

    static void readAll(HttpServletRequest request, HttpServletResponse response)
        throws IOException {
      request.getInputStream().readAllBytes();
    }

    static void writeWithoutEnd(HttpServletRequest request, HttpServletResponse response)
        throws IOException {
      while (true) {
        response.getOutputStream().write(new byte[1 << 20]);
      }
    }

    @Override
    public void handle(
        String target, Request base, HttpServletRequest request, HttpServletResponse response)
        throws IOException {
      base.setHandled(true);
      try {
        exchange.run(request, response);
      } catch (IOException e) {
        failure.complete(e);
        throw e;
      }
    }

    @Override
    public void close() throws Exception {
      server.stop();
    }
  }

  @Test
  void aClientThatVanishesMidResultIsForgotten() throws Exception {
    ServerOptions impatient =
        new ServerOptions(
            "127.0.0.1",
            0,
            ServerOptions.NO_PORT,
            1 << 20,
            Duration.ofSeconds(1),
            Duration.ZERO,
            null,
            ServerLimits.DEFAULT,
            null,
            OptionalInterfaces.NONE);
    try (PhenixServer other = PhenixServer.start(database, impatient);
        HttpClient client = HttpClient.newHttpClient()) {
      List<byte[]> begun = messages();
      for (int i = 0; i < 3; i++) {
        post(client, other.port(), begun.get(i));
      }
      assertEquals(1, other.connectionCount());
      while (other.connectionCount() > 0) {
        Thread.onSpinWait();
      }
    }
  }

  /** Messages as the driver sends them: a connection, statements, a result that stays open. */
  private static List<byte[]> messages() throws SQLException {
    ExecutionOptions options = new ExecutionOptions(0, 0, 10, ExecutionOptions.Expected.ANY);
    WireOutput open = FrameProtocol.request(Operation.OPEN, "c");
    SettingsCodec.writeProperties(open, Map.of("user", ""));
    open.putByte(ValueKind.values().length)
        .putByte(FrameProtocol.SIZED_INTEGERS | FrameProtocol.CURRENT_FORMAT);
    WireOutput prepare =
        FrameProtocol.request(Operation.PREPARE, "c")
            .putText("SELECT x FROM generate_series(1, 1000) AS s (x) WHERE x > ?");
    FrameProtocol.write(prepare, KeyRequest.NONE);
    WireOutput text = FrameProtocol.request(Operation.EXECUTE_TEXT, "c").putInt(7);
    FrameProtocol.write(text, options);
    text.putText("SELECT x FROM generate_series(1, 1000) AS s (x)");
    FrameProtocol.write(text, KeyRequest.NONE);
    WireOutput execute = FrameProtocol.request(Operation.EXECUTE, "c").putInt(1);
    FrameProtocol.write(execute, options);
    ParameterCodec.writeAll(execute, List.of(5L));
    return List.of(
        open.toByteArray(),
        prepare.toByteArray(),
        text.toByteArray(),
        execute.toByteArray(),
        FrameProtocol.request(Operation.FETCH, "c").putInt(7).putInt(100).toByteArray());
  }

  private static HttpResponse<byte[]> post(HttpClient client, int port, byte[] message)
      throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + FrameProtocol.PATH))
            .POST(HttpRequest.BodyPublishers.ofByteArray(message))
            .build(),
        HttpResponse.BodyHandlers.ofByteArray());
  }

  @Test
  void damagedMessagesAreAnsweredWithErrorsOrRows() throws Exception {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    List<byte[]> valid = messages();
    try (HttpClient client = HttpClient.newHttpClient()) {
      for (byte[] message : valid) {
        assertEquals(FrameProtocol.OK, post(client, server.port(), message).body()[0]);
      }
      for (int i = 0; i < MUTATIONS; i++) {
        byte[] damaged = damaged(valid.get(random.nextInt(valid.size())), random);
        HttpResponse<byte[]> answer = post(client, server.port(), damaged);
        assertEquals(200, answer.statusCode(), "seed " + seed + ", message " + i);
        assertTrue(answer.body()[0] <= FrameProtocol.ERROR, "seed " + seed + ", message " + i);
      }
    }
  }

  private static byte[] damaged(byte[] message, Random random) {
    byte[] bytes = Arrays.copyOf(message, message.length - random.nextInt(3));
    for (int changes = random.nextInt(4); changes >= 0; changes--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
    }
    return bytes;
  }
}
