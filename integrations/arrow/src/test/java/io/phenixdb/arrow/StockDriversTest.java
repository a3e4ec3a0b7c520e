package io.phenixdb.arrow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.arrow.JdbcSamples.Sample;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.OptionalInterfaces;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.calcite.avatica.remote.AvaticaHttpClientImpl;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The setters, getters and metadata of JDBC, found by reflection, through others' drivers. */
class StockDriversTest {
  private static Database database;
  private static PhenixServer server;
  private static Connection own;

  enum Driver {
    AVATICA_PROTOBUF,
    AVATICA_JSON,
    ARROW;

    Connection connect() throws SQLException {
      return DriverManager.getConnection(
          this == ARROW
              ? "jdbc:arrow-flight-sql://127.0.0.1:" + server.flightPort() + "?useEncryption=false"
              : "jdbc:avatica:remote:url=%s/;httpclient_impl=%s;serialization=%s"
                  .formatted(
                      server.httpUrl(),
                      AvaticaHttpClientImpl.class.getName(),
                      this == AVATICA_JSON ? "JSON" : "PROTOBUF"));
    }
  }

  @BeforeAll
  static void start() throws SQLException {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server =
        PhenixServer.start(
            database, ServerOptions.onLoopback(0).withInterfaces(new OptionalInterfaces(0, false)));
    own = DriverManager.getConnection(server.jdbcUrl());
    run("CREATE TABLE lamp (id INT PRIMARY KEY, next INT REFERENCES lamp, price DECIMAL(9, 2))");
    run("INSERT INTO lamp VALUES (1, 1, 2.50)");
  }

  @AfterAll
  static void stop() throws SQLException {
    own.close();
    server.close();
    database.close();
  }

  private static void run(String sql) throws SQLException {
    try (Statement statement = own.createStatement()) {
      statement.execute(sql);
    }
  }

  private static int count(String rows) throws SQLException {
    try (Statement statement = own.createStatement();
        ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM " + rows)) {
      assertTrue(count.next());
      return count.getInt(1);
    }
  }

  private static List<Method> methods(Class<?> type, String prefix) {
    return Arrays.stream(type.getDeclaredMethods())
        .filter(method -> method.getName().startsWith(prefix))
        .sorted(Comparator.comparing(Method::toString))
        .toList();
  }

  private static String name(Method method) {
    return method.getName()
        + Arrays.stream(method.getParameterTypes()).map(Class::getSimpleName).toList();
  }

  private static String reason(Exception e) {
    Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
    return String.valueOf(cause).lines().findFirst().orElseThrow();
  }

  /** Our own driver checks what was stored, so that two errors cannot cancel each other. */
  @ParameterizedTest
  @EnumSource(Driver.class)
  void eachSetterStoresItsValueUnlessTheDriverLacksIt(Driver driver) throws Exception {
    List<String> faults = new ArrayList<>();
    int stored = 0;
    try (Connection connection = driver.connect()) {
      for (Method setter : methods(PreparedStatement.class, "set")) {
        for (Sample sample : JdbcSamples.of(setter, connection)) {
          for (boolean batch : List.of(false, true)) {
            String outcome = set(connection, setter, sample, batch);
            stored += outcome.equals("stored") ? 1 : 0;
            if (!outcome.equals("stored")
                && !(outcome.startsWith("refused") && JdbcSamples.driversLack(setter, sample))) {
              faults.add(name(setter) + " " + sample + " " + outcome);
            }
          }
        }
      }
    }
    assertEquals("", String.join("\n", faults));
    assertTrue(stored > 100, stored + " values were stored");
  }

  private static String set(Connection connection, Method setter, Sample sample, boolean batch)
      throws SQLException {
    run("DROP TABLE IF EXISTS t");
    run("CREATE TABLE t (v " + sample.type() + ")");
    try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
      setter.invoke(insert, JdbcSamples.arguments(setter, sample));
      if (batch) {
        insert.addBatch();
        insert.executeBatch();
      } else {
        insert.execute();
      }
    } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
      return (count("t") == 0 ? "refused: " : "stored and failed: ") + reason(e);
    }
    return count("t WHERE v IS NOT DISTINCT FROM " + sample.literal()) == 1 ? "stored" : "changed";
  }

  @ParameterizedTest
  @EnumSource(Driver.class)
  void eachGetterReturnsTheValueUnlessTheDriverLacksIt(Driver driver) throws Exception {
    List<String> faults = new ArrayList<>();
    try (Connection connection = driver.connect();
        Statement statement = connection.createStatement()) {
      for (Method getter : methods(ResultSet.class, "get")) {
        for (Sample sample :
            getter.getParameterCount() == 0
                ? List.<Sample>of()
                : JdbcSamples.of(getter, connection)) {
          try (ResultSet row = statement.executeQuery("SELECT " + sample.literal() + " AS v")) {
            assertTrue(row.next());
            Object value = getter.invoke(row, JdbcSamples.arguments(getter, sample));
            if (driver == Driver.AVATICA_JSON
                && sample.value() instanceof byte[]
                && value instanceof String base64) {
              value =
                  Base64.getDecoder().decode(base64); // Its getObject(label) leaves this undone.
            }
            if (sample.value() instanceof Float && value instanceof Double widened) {
              value = widened.floatValue();
            }
            if (!JdbcSamples.text(value).equals(JdbcSamples.text(sample.value()))) {
              faults.add(name(getter) + " " + sample + " gave " + JdbcSamples.text(value));
            }
          } catch (InvocationTargetException e) {
            if (!JdbcSamples.driversLack(getter, sample)) {
              faults.add(name(getter) + " " + sample + " " + reason(e));
            }
          }
        }
      }
    }
    assertEquals("", String.join("\n", faults));
  }

  @ParameterizedTest
  @EnumSource(Driver.class)
  void noMetadataMethodThrowsThatTheDriverImplements(Driver driver) throws Exception {
    Map<String, String> thrown = new TreeMap<>();
    try (Connection connection = driver.connect();
        PreparedStatement query = connection.prepareStatement("SELECT * FROM lamp WHERE id = ?")) {
      callAll(DatabaseMetaData.class, connection.getMetaData(), thrown);
      callAll(ResultSetMetaData.class, query.getMetaData(), thrown);
      callAll(ParameterMetaData.class, query.getParameterMetaData(), thrown);
    }
    // Avatica's client code throws these without asking the server.
    assertEquals(
        Set.of("java.lang.RuntimeException: todo: implement this method"),
        Set.copyOf(thrown.values()),
        thrown.toString());
    thrown.keySet().removeIf(name -> name.matches(".*(AreDetected|AreVisible|Holdability)\\[int]"));
    assertEquals(Map.of(), thrown);
  }

  private static <T> void callAll(Class<T> type, T metadata, Map<String, String> thrown) {
    for (Method method : methods(type, "")) {
      @Nullable Object[] arguments = new Object[method.getParameterCount()];
      for (int i = 0; i < arguments.length; i++) {
        Class<?> wanted = method.getParameterTypes()[i];
        int number =
            method.getName().startsWith("supportsResultSet") ? ResultSet.TYPE_FORWARD_ONLY : 1;
        arguments[i] = Map.<Class<?>, Object>of(int.class, number, boolean.class, true).get(wanted);
        if (wanted == String.class && i % 3 == 2) {
          arguments[i] = "lamp"; // After a catalog and a schema comes a table.
        }
      }
      try {
        if (method.invoke(metadata, arguments) instanceof ResultSet rows) {
          readAll(rows);
        }
      } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
        thrown.put(name(method), reason(e));
      }
    }
  }

  private static void readAll(ResultSet rows) throws SQLException {
    try (rows) {
      while (rows.next()) {
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
          rows.getObject(i);
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Driver.class)
  void aColumnOfEachTypeCanBeRead(Driver driver) throws SQLException {
    try (Connection connection = driver.connect();
        Statement statement = connection.createStatement()) {
      readAll(statement.executeQuery(FlightSqlTest.ALL_TYPES));
      readAll(
          statement.executeQuery(
              "SELECT ARRAY[now()], ARRAY[1.5::numeric], NULL, '10:00+02'::timetz"));
    }
  }

  @ParameterizedTest
  @EnumSource(Driver.class)
  void aNumberIsComparedAsItWasGiven(Driver driver) throws SQLException {
    Map<String, Object> matching =
        Map.of(
            "id <> ?",
            4_294_967_297L,
            "id < ?",
            1.5,
            "id = ?",
            1L,
            "price > ?",
            new BigDecimal("2.499"),
            "price < ?",
            3,
            "price = ?",
            new BigDecimal("2.5"),
            "id / ? = 0",
            2,
            "substr('ab', ?) = 'b'",
            2,
            "id = ANY (?)",
            Set.of(1));
    try (Connection connection = driver.connect()) {
      for (Map.Entry<String, Object> test : matching.entrySet()) {
        try (PreparedStatement query =
            connection.prepareStatement("SELECT id FROM lamp WHERE " + test.getKey())) {
          if (test.getValue() instanceof Set<?> elements) {
            query.setArray(1, connection.createArrayOf("INTEGER", elements.toArray()));
          } else {
            query.setObject(1, test.getValue());
          }
          assertTrue(query.executeQuery().next(), test.getKey());
        }
      }
    }
  }

  @Test
  void arrowsDriverPromisesNoTransactionsAndTheStatementsGiveThem() throws SQLException {
    try (Connection connection = Driver.ARROW.connect();
        Statement statement = connection.createStatement()) {
      assertFalse(connection.getMetaData().supportsTransactions());
      statement.execute("BEGIN");
      assertEquals(1, statement.executeUpdate("DELETE FROM lamp"));
      statement.execute("ROLLBACK");
    }
    assertEquals(1, count("lamp"));
  }
}
