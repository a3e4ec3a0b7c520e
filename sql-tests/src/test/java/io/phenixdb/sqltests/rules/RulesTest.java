package io.phenixdb.sqltests.rules;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.planner.plan.verification.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the cases of {@code rules.txt}. In each, the rule fires or not, the plan is the expected
 * one, and the rows are the same without optional rules and under some seeds.
 */
@Tag("long")
@Tag("required")
class RulesTest {
  private static final Path FILE = Path.of("src/test/resources/rules/rules.txt");
  private static final String SOURCE = "jdbc:phenix:mem:source-of-rules";
  private static final int SEEDS = Integer.getInteger("phenix.test.scale", 1);

  @TempDir private Path folder;

  private static List<RuleCase> cases() throws IOException {
    return Stream.of(Files.readString(FILE).split("\n\n", -1)).map(RuleCase::parse).toList();
  }

  @Test
  void eachRuleHasACaseWhereItFiresAndOneWhereItMustNot() throws IOException {
    Set<String> missing = new TreeSet<>();
    for (Rule rule : Rule.values()) {
      missing.addAll(List.of(rule.title() + " fires", rule.title() + " stays"));
    }
    cases().stream()
        .filter(RuleCase::isOfRule)
        .forEach(each -> missing.remove(each.head().split(":", -1)[0]));
    assertEquals(Set.of(), missing);
  }

  @Test
  void eachCaseHasItsPlanAndItsRows() throws IOException, SQLException {
    boolean updates = System.getProperty("phenix.rules.update") != null;
    List<Executable> checks = new ArrayList<>();
    StringJoiner updated = new StringJoiner("\n\n", "", "\n");
    try (Connection source = DriverManager.getConnection(SOURCE);
        Connection connection = DriverManager.getConnection("jdbc:phenix:mem:rules")) {
      rows(source, "CREATE TABLE remote AS SELECT id FROM generate_series(1, 3) id");
      rows(connection, "SET verification = on");
      rows(connection, "ALTER SYSTEM SET learn_plans = off");
      for (RuleCase each : cases()) {
        for (String statement : each.isSetup() ? each.statements() : List.<String>of()) {
          assertEquals(
              List.of(), rows(connection, statement).stream().filter(RulesTest::isError).toList());
        }
        List<String> plan = each.isOfRule() ? run(each, connection, checks) : List.of();
        checks.add(() -> assertEquals(updates ? plan : each.plan(), plan, each.head()));
        updated.add(each.text(plan));
      }
    }
    if (updates) {
      Files.writeString(FILE, updated.toString());
    }
    assertAll(checks);
  }

  /** Adds the checks of a case, and returns its plan. */
  private List<String> run(RuleCase each, Connection connection, List<Executable> checks) {
    String query = each.statements().getFirst();
    String count =
        "SELECT times FROM sys.plan_coverage WHERE kind = 'rule' AND name = '" + each.rule() + "'";
    List<String> before = timesOf(count, connection);
    List<String> plan = rows(connection, "EXPLAIN " + query);
    boolean fired = !before.equals(timesOf(count, connection));
    checks.add(() -> assertEquals(each.fires(), fired, each.head()));
    List<String> expected = rows(connection, query).stream().sorted().toList();
    checks.add(
        () -> assertFalse(expected.stream().anyMatch(RulesTest::isError), each.head() + expected));
    List<String> settings = new ArrayList<>(List.of("enable_rewrites = off"));
    IntStream.rangeClosed(1, SEEDS)
        .forEach(seed -> settings.add("verification_seed = " + (query.hashCode() + (long) seed)));
    for (String setting : settings) {
      rows(connection, "SET " + setting);
      List<String> actual = rows(connection, query).stream().sorted().toList();
      rows(connection, "RESET " + setting.substring(0, setting.indexOf(' ')));
      checks.add(() -> assertEquals(expected, actual, each.head() + ", " + setting));
    }
    return plan.stream()
        .map(line -> line.replaceAll(" \\(rows=\\d+\\)", "").replace(folder.toString(), "$FOLDER"))
        .toList();
  }

  /** Reads a count without adding to any. */
  private List<String> timesOf(String count, Connection connection) {
    rows(connection, "SET verification = off");
    List<String> times = rows(connection, count);
    rows(connection, "SET verification = on");
    return times;
  }

  private static boolean isError(String row) {
    return row.startsWith("ERROR ");
  }

  /** The rows of a statement, or its error. */
  private List<String> rows(Connection connection, String sql) {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql.replace("$FOLDER", folder.toString()).replace("$SOURCE", SOURCE))) {
        ResultSet result = statement.getResultSet();
        while (result.next()) {
          StringJoiner row = new StringJoiner("|");
          for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            row.add(result.getString(i));
          }
          rows.add(row.toString());
        }
      }
      return rows;
    } catch (SQLException e) {
      return List.of("ERROR " + e.getSQLState() + " " + e.getMessage());
    }
  }
}
