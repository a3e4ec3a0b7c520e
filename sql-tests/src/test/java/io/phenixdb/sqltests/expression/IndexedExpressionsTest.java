package io.phenixdb.sqltests.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.tests.script.Databases;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An index cannot keep a cast or an operator whose value depends on the session. PostgreSQL tells
 * which do, by computing them over edge values under other settings.
 */
@Tag("long")
class IndexedExpressionsTest {
  private static final List<String> SETTINGS =
      List.of(
          "SET timezone = 'UTC'; SET intervalstyle = postgres",
          "SET timezone = 'Asia/Tokyo'; SET intervalstyle = postgres",
          "SET timezone = 'America/New_York'; SET intervalstyle = iso_8601");

  private static final List<String> TYPES = List.copyOf(EdgeValue.BY_TYPE.keySet());

  @Test
  void nothingThatDependsOnTheSessionIsKept() throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18");
    List<String> kept = new ArrayList<>();
    int dependent = 0;
    try (TestPostgres server = TestPostgres.start(TestPostgres.version18().orElseThrow());
        Connection postgres = DriverManager.getConnection(server.createDatabase("indexed"));
        Databases database = Databases.openOnChosenBuild(Databases.Way.EMBEDDED, "indexed");
        Connection engine = database.connect()) {
      for (String type : TYPES) {
        for (Connection each : List.of(postgres, engine)) {
          assertTrue(succeeds(each, "DROP TABLE IF EXISTS t") && succeeds(each, table(type)), type);
        }
        for (String expression : expressions()) {
          if (dependsOnTheSession(postgres, expression)) {
            dependent++;
            if (succeeds(engine, "CREATE INDEX ON t ((" + expression + "))")
                || succeeds(engine, "CREATE INDEX ON t USING gin ((" + expression + "))")) {
              kept.add(expression + " of " + type);
            }
          }
        }
      }
    }
    assertEquals(List.of(), kept);
    assertTrue(dependent > 20, "many expressions depend on the session");
  }

  /** The values of a type, alone and in arrays. */
  private static String table(String type) {
    return EdgeValue.BY_TYPE.get(type).stream()
        .map(value -> "(" + value.literal() + ")")
        .collect(
            Collectors.joining(
                ", ",
                "CREATE TABLE t AS SELECT v, ARRAY[v] AS list FROM (VALUES ",
                ") AS edge (v)"));
  }

  private static List<String> expressions() {
    List<String> all =
        new ArrayList<>(
            List.of("to_jsonb(v)", "to_jsonb(list)", "concat(v)", "array_to_string(list, ',')"));
    for (String type : TYPES) {
      all.add("CAST(v AS " + type + ")");
      all.add("CAST(list AS " + type + ")");
      all.add("CAST(list AS " + type + "[])");
      for (String operator : List.of("+", "-", "||", "<")) {
        List<EdgeValue> values = EdgeValue.BY_TYPE.get(type);
        all.add("v %s %s".formatted(operator, values.get(values.size() / 2 - 1).literal()));
      }
    }
    return all;
  }

  private static boolean dependsOnTheSession(Connection postgres, String expression) {
    try (Statement statement = postgres.createStatement()) {
      statement.execute(
          SETTINGS.getFirst()
              + "; DROP TABLE IF EXISTS first; CREATE TABLE first AS SELECT *, "
              + expression
              + " AS result FROM t");
      for (String settings : SETTINGS) {
        statement.execute(settings);
        try (ResultSet other =
            statement.executeQuery(
                "SELECT FROM first WHERE result::text <> (" + expression + ")::text")) {
          if (other.next()) {
            return true;
          }
        }
      }
      return false;
    } catch (SQLException undefined) {
      return false;
    }
  }

  private static boolean succeeds(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return true;
    } catch (SQLException refused) {
      return false;
    }
  }
}
