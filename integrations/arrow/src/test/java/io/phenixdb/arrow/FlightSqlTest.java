package io.phenixdb.arrow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.http.OptionalInterfaces;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerLimits;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.server.http.ServerTls;
import io.phenixdb.storage.column.batch.BytesColumn;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.arrow.flight.Action;
import org.apache.arrow.flight.CancelFlightInfoRequest;
import org.apache.arrow.flight.CancelStatus;
import org.apache.arrow.flight.FlightClient;
import org.apache.arrow.flight.FlightInfo;
import org.apache.arrow.flight.FlightRuntimeException;
import org.apache.arrow.flight.FlightStatusCode;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.flight.Location;
import org.apache.arrow.flight.Ticket;
import org.apache.arrow.flight.sql.FlightSqlClient;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionEndSavepointRequest;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest.TableDefinitionOptions;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlightSqlTest {
  private static final String ENDLESS = "SELECT x FROM generate_series(1, 1000000000000) AS g(x)";
  static final String ALL_TYPES =
      """
      SELECT TRUE AS b, 2::smallint AS s, 3 AS i, 4::bigint AS l, 1.5::real AS r, 2.5::float8 AS d,
        (-1.25)::decimal(9, 2) AS small, (-1e25)::decimal(30, 2) AS big, 'ü' AS t, '\\x01'::bytea AS bytes,
        DATE '2026-01-02' AS day, TIME '03:04:05' AS clock, TIMESTAMP '2026-01-02 03:04:05' AS ts,
        TIMESTAMPTZ '2026-01-02 03:04:05+01' AS tz, '1 mon -2 days 3 seconds'::interval AS span,
        '00000000-0000-0000-0000-000000000001'::uuid AS u, '{"a": 1}'::json AS j,
        ARRAY[1, NULL, 3] AS a, '[1,2]'::vector(2) AS v, 1.50::numeric AS n\
      """;

  private static Database database;
  private static PhenixServer server;
  private static BufferAllocator allocator;
  private FlightClient flight;
  private FlightSqlClient client;

  @BeforeAll
  static void start() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server =
        PhenixServer.start(
            database, ServerOptions.onLoopback(0).withInterfaces(new OptionalInterfaces(0, false)));
    allocator = new RootAllocator();
  }

  @AfterAll
  static void stop() {
    server.close();
    database.close();
  }

  private static FlightClient connect() {
    return FlightClient.builder(
            allocator, Location.forGrpcInsecure("127.0.0.1", server.flightPort()))
        .build();
  }

  @BeforeEach
  void open() {
    flight = connect();
    client = new FlightSqlClient(flight);
  }

  @AfterEach
  void close() throws Exception {
    client.close();
  }

  private String rows(FlightInfo info) throws Exception {
    StringBuilder text = new StringBuilder();
    try (FlightStream stream = client.getStream(info.getEndpoints().getFirst().getTicket())) {
      while (stream.next()) {
        text.append(stream.getRoot().contentToTSVString().split("\n", 2)[1]);
      }
    }
    return text.toString().strip();
  }

  private static void assertState(String state, org.junit.jupiter.api.function.Executable call) {
    String message = assertThrows(FlightRuntimeException.class, call).getMessage();
    assertTrue(message.contains(state), message);
  }

  @Test
  void allTypesSurviveIngestionOfTheirOwnStream() throws Exception {
    client.executeUpdate("CREATE TABLE original AS " + ALL_TYPES);
    client.executeUpdate("INSERT INTO original DEFAULT VALUES");
    TableDefinitionOptions create =
        TableDefinitionOptions.newBuilder()
            .setIfNotExist(TableDefinitionOptions.TableNotExistOption.TABLE_NOT_EXIST_OPTION_CREATE)
            .setIfExists(TableDefinitionOptions.TableExistsOption.TABLE_EXISTS_OPTION_FAIL)
            .build();
    FlightSqlClient.ExecuteIngestOptions options =
        new FlightSqlClient.ExecuteIngestOptions("copied", create, null, null, null);
    try (FlightStream stream =
        client.getStream(
            client.execute("SELECT * FROM original").getEndpoints().getFirst().getTicket())) {
      assertTrue(stream.next());
      assertEquals(new ArrowType.FixedSizeList(2), stream.getSchema().findField("v").getType());
      assertEquals(2, client.executeIngest(stream.getRoot(), options));
      assertState("42P07", () -> client.executeIngest(stream.getRoot(), options));
    }
    assertEquals(
        rows(client.execute("SELECT original::text FROM original")),
        rows(client.execute("SELECT copied::text FROM copied")));
  }

  @Test
  void aBurstOfCallsQueuesForOneSlot() throws Exception {
    ServerOptions options =
        ServerOptions.onLoopback(0)
            .withInterfaces(new OptionalInterfaces(0, false))
            .withLimits(new ServerLimits(100, 10, 1, 0, 0));
    try (Database own = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer narrow = PhenixServer.start(own, options);
        ExecutorService threads = Executors.newCachedThreadPool()) {
      Location place = Location.forGrpcInsecure("127.0.0.1", narrow.flightPort());
      Callable<Integer> caller =
          () -> {
            try (FlightClient link = FlightClient.builder(allocator, place).build()) {
              FlightSqlClient sql = new FlightSqlClient(link);
              return IntStream.range(0, 20)
                  .map(i -> sql.execute("SELECT " + i).getEndpoints().size())
                  .sum();
            }
          };
      for (Future<Integer> answered : threads.invokeAll(Collections.nCopies(8, caller))) {
        assertEquals(20, answered.get());
      }
    }
  }

  @Test
  void boundValuesTypeTheResult() throws Exception {
    try (var least = client.prepare("SELECT least(?, ?) AS n");
        FlightStream values =
            client.getStream(
                client.execute("SELECT 20 AS a, 100 AS b").getEndpoints().getFirst().getTicket())) {
      assertTrue(values.next());
      least.setParameters(values.getRoot());
      FlightInfo info = least.execute();
      assertEquals(
          new ArrowType.Int(32, true),
          info.getSchemaOptional().orElseThrow().findField("n").getType());
      assertEquals("20", rows(info));
    }
  }

  @Test
  void anEmptySchemaFilterMatchesOnlyObjectsWithoutASchema() throws Exception {
    assertTrue(rows(client.getSchemas(null, null)).contains("main"));
    assertEquals("", rows(client.getSchemas(null, "")));
    assertEquals("", rows(client.getTables(null, "", null, null, false)));
  }

  @Test
  void transactionsAndSavepointsRollBack() throws Exception {
    client.executeUpdate("CREATE TABLE account (id INT)");
    FlightSqlClient.Transaction transaction = client.beginTransaction();
    assertEquals(1, client.executeUpdate("INSERT INTO account VALUES (1)", transaction));
    assertState("25001", () -> client.executeUpdate("INSERT INTO account VALUES (9)"));
    FlightSqlClient.Savepoint savepoint = client.beginSavepoint(transaction, "s");
    client.executeUpdate("INSERT INTO account VALUES (2)", transaction);
    // FlightSqlClient.rollback(Savepoint) of this release sends RELEASE.
    ActionEndSavepointRequest rollback =
        ActionEndSavepointRequest.newBuilder()
            .setSavepointId(ByteString.copyFrom(savepoint.getSavepointId()))
            .setAction(ActionEndSavepointRequest.EndSavepoint.END_SAVEPOINT_ROLLBACK)
            .build();
    assertFalse(
        flight.doAction(new Action("EndSavepoint", Any.pack(rollback).toByteArray())).hasNext());
    client.commit(transaction);
    FlightSqlClient.Transaction second = client.beginTransaction();
    client.executeUpdate("INSERT INTO account VALUES (3)", second);
    client.rollback(second);
    assertEquals("1", rows(client.execute("SELECT id FROM account")));
  }

  @Test
  void aCancelledQueryEndsAndItsSessionGoesOn() throws Exception {
    FlightInfo info = client.execute(ENDLESS);
    try (FlightStream stream = client.getStream(info.getEndpoints().getFirst().getTicket())) {
      assertTrue(stream.next());
      assertEquals(
          CancelStatus.CANCELLED,
          client.cancelFlightInfo(new CancelFlightInfoRequest(info)).getStatus());
      assertState(
          "57014",
          () -> {
            while (stream.next()) {
              assertTrue(stream.getRoot().getRowCount() > 0);
            }
          });
    }
    assertEquals("1", rows(client.execute("SELECT 1")));
  }

  @Test
  void aClientThatVanishesInMidStreamReleasesItsLocks() throws Exception {
    client.executeUpdate("CREATE TABLE seat AS SELECT 1 AS n");
    FlightSqlClient gone = new FlightSqlClient(connect());
    FlightSqlClient.Transaction transaction = gone.beginTransaction();
    gone.executeUpdate("UPDATE seat SET n = 100", transaction);
    FlightStream stream =
        gone.getStream(gone.execute(ENDLESS, transaction).getEndpoints().getFirst().getTicket());
    assertTrue(stream.next());
    stream.close();
    gone.close();
    client.executeUpdate("UPDATE seat SET n = n + 1");
    assertEquals("2", rows(client.execute("SELECT n FROM seat")));
  }

  @Test
  void badInputGetsClearErrors() throws Exception {
    assertState("42601", () -> client.execute("SELEC 1"));
    assertState(
        "22012",
        () -> rows(client.execute("SELECT 1 / (x - 1) FROM generate_series(1, 2) AS g(x)")));
    FlightInfo once = client.execute("SELECT 1");
    assertEquals("1", rows(once));
    assertState("26000", () -> rows(once));
    try (FlightStream stream = client.getStream(new Ticket(new byte[] {1, 2, 3}))) {
      assertEquals(
          FlightStatusCode.INVALID_ARGUMENT,
          assertThrows(FlightRuntimeException.class, stream::next).status().code());
    }
  }

  @Test
  void theJdbcDriverPreparesAndReadsMetadata() throws Exception {
    try (Connection jdbc =
            DriverManager.getConnection(
                "jdbc:arrow-flight-sql://127.0.0.1:" + server.flightPort() + "?useEncryption=false",
                "ann",
                "any");
        Statement statement = jdbc.createStatement()) {
      statement.executeUpdate("CREATE TABLE lamp (id INT PRIMARY KEY, name TEXT)");
      try (PreparedStatement insert = jdbc.prepareStatement("INSERT INTO lamp VALUES (?, ?)")) {
        for (int id = 1; id <= 2; id++) {
          insert.setInt(1, id);
          insert.setString(2, "lamp " + id);
          insert.addBatch();
        }
        assertEquals(2, Arrays.stream(insert.executeBatch()).sum());
      }
      try (PreparedStatement select = jdbc.prepareStatement("SELECT name FROM lamp WHERE id = ?")) {
        select.setInt(1, 2);
        assertEquals("lamp 2", first(select.executeQuery(), "name"));
      }
      assertEquals("PhenixDB", jdbc.getMetaData().getDatabaseProductName());
      assertEquals(
          "id", first(jdbc.getMetaData().getPrimaryKeys(null, "main", "lamp"), "COLUMN_NAME"));
      assertEquals(
          "name", first(jdbc.getMetaData().getColumns(null, "main", "lamp", "n%"), "COLUMN_NAME"));
    }
    assertTrue(rows(client.getXdbcTypeInfo()).contains("VARCHAR"));
  }

  @Test
  void aTokenIsABearerTokenOrAPasswordUntilItIsRevoked() throws Exception {
    try (Database main = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer own =
            PhenixServer.start(
                main,
                ServerOptions.onLoopback(0).withInterfaces(new OptionalInterfaces(0, false)));
        Session owner = main.connect("")) {
      for (String sql :
          List.of(
              "CREATE USER ann PASSWORD 'a long password' SUPERUSER",
              "CREATE TABLE t AS SELECT 'x' AS a")) {
        owner.prepare(sql).execute(List.of(), 0, 0).close();
      }
      String token;
      try (Result created =
          owner
              .prepare("CREATE TOKEN reader FOR ROLE ann ON t ALLOW SELECT")
              .execute(List.of(), 0, 0)) {
        token = ((BytesColumn) Objects.requireNonNull(created.next()).column(0)).string(0);
      }
      String url = "jdbc:arrow-flight-sql://127.0.0.1:" + own.flightPort() + "?useEncryption=false";
      try (Connection bearer = DriverManager.getConnection(url + "&token=" + token);
          Connection password = DriverManager.getConnection(url, "ann", token)) {
        for (Connection jdbc : List.of(bearer, password)) {
          try (Statement statement = jdbc.createStatement()) {
            assertEquals("x", first(statement.executeQuery("SELECT a FROM t"), "a"));
            assertTrue(
                assertThrows(SQLException.class, () -> statement.executeUpdate("DELETE FROM t"))
                    .getMessage()
                    .contains("42501"));
          }
        }
        owner.prepare("REVOKE TOKEN reader").execute(List.of(), 0, 0).close();
        assertThrows(
            SQLException.class, () -> bearer.createStatement().executeQuery("SELECT a FROM t"));
        assertThrows(SQLException.class, () -> DriverManager.getConnection(url, "ann", token));
      }
    }
  }

  private static String first(ResultSet rows, String column) throws SQLException {
    try (rows) {
      assertTrue(rows.next());
      return rows.getString(column);
    }
  }

  @Test
  void pyarrowRunsTheProgramOfTheManual() throws Exception {
    String python = System.getenv("PHENIX_PYTHON");
    assumeTrue(python != null, "PHENIX_PYTHON names a Python with pyarrow");
    String page = Files.readString(Path.of("../../docs/guides/arrow.md"));
    String program =
        page.split("```python\n", 2)[1].split("```", 2)[0].replace("8765", "" + server.port());
    String more =
        "\nt = query('''%s UNION ALL SELECT %s'''.replace(chr(1), chr(92) + 'x01'))\nt.validate(full=True)\nprint(*t.to_pylist()[0].values(), sep='|')\nprint(set(t.to_pylist()[1].values()))"
            .formatted(ALL_TYPES, String.join(", ", Collections.nCopies(20, "NULL")));
    ProcessBuilder builder =
        new ProcessBuilder(python, "-X", "utf8", "-").redirectErrorStream(true);
    Process process = builder.start();
    try (var input = process.getOutputStream()) {
      input.write((program + more).getBytes(StandardCharsets.UTF_8));
    }
    assertEquals(
        """
        [{'id': 1, 'embedding': [1.0, 2.0]}]
        True|2|3|4|1.5|2.5|-1.25|-10000000000000000000000000.00|ü|b'\\x01'|2026-01-02|03:04:05|2026-01-02 03:04:05|\
        2026-01-02 02:04:05+00:00|MonthDayNano(months=1, days=-2, nanoseconds=3000000000)|\
        00000000-0000-0000-0000-000000000001|{"a": 1}|[1, None, 3]|[1.0, 2.0]|1.50
        {None}
        """,
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
            .replace("pyarrow.Month", "Month"));
  }

  @Test
  void tlsAndPasswordsProtectASecondDatabase(@TempDir Path folder) throws Exception {
    Path store = folder.resolve("keys.p12");
    assertEquals(
        0,
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-keystore",
                store.toString(),
                "-storepass",
                "password",
                "-dname",
                "CN=localhost")
            .start()
            .waitFor());
    ServerOptions options =
        ServerOptions.onLoopback(0)
            .withInterfaces(new OptionalInterfaces(0, false))
            .withTls(ServerTls.of(new ServerTls.Files(store, "password", null, null, null)));
    try (Database main = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("main")));
        PhenixServer secure = PhenixServer.start(main, options);
        Session owner = main.connect("")) {
      for (String sql :
          List.of(
              "CREATE USER ann PASSWORD 'a long password' SUPERUSER", "CREATE DATABASE other")) {
        owner.prepare(sql).execute(List.of(), 0, 0).close();
      }
      String url =
          "jdbc:arrow-flight-sql://localhost:"
              + secure.flightPort()
              + "?disableCertificateVerification=true&phenix-database=other";
      assertThrows(SQLException.class, () -> DriverManager.getConnection(url, "ann", "wrong"));
      try (Connection jdbc = DriverManager.getConnection(url, "ann", "a long password");
          Statement statement = jdbc.createStatement()) {
        assertEquals(
            "ann other",
            first(
                statement.executeQuery("SELECT CURRENT_USER || ' ' || CURRENT_CATALOG AS who"),
                "who"));
      }
    }
  }
}
