package io.phenixdb.benchmarks.features;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.sqltests.expression.CallForms.Form;
import io.phenixdb.sqltests.language.Item;
import io.phenixdb.sqltests.language.Occurrences;
import io.phenixdb.sqltests.language.Universe;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("long")
class FeaturesCommandTest {
  /** A feature for each way of running on the two servers: a function, a block and JDBC. */
  private static final List<String> SAMPLE =
      List.of("functions/(now|dayname|to_regproc)\\(.*", "session/execute", "port/batch");

  private final StringWriter out = new StringWriter();

  private int run(String... arguments) {
    PrintWriter writer = new PrintWriter(out);
    return new CommandLine(new FeaturesCommand()).setOut(writer).setErr(writer).execute(arguments);
  }

  @Test
  void everyFunctionAndKindOfStatementIsTimedOrHasAReason(@TempDir Path folder) throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18 with pgvector");
    Set<String> untimed = new TreeSet<>();
    Universe.items()
        .forEach((item, group) -> {
          if (group != Universe.Group.NODE) {
            untimed.add(item);
          }
        });
    try (Servers servers = new Servers(folder, false)) {
      FunctionFeatures.forms(servers).forms().stream()
          .map(Form::function)
          .filter(name -> !FunctionFeatures.TIMED_IN_BLOCKS.contains(name))
          .forEach(name -> untimed.remove(Item.ofFunction(name)));
    }
    for (Group group : StatementFeatures.GROUPS) {
      for (Block block : Block.of(group)) {
        Map<String, Integer> others = occurrences(block, line -> !line.isTimed());
        occurrences(block, _ -> true)
            .forEach((item, count) -> {
              if (count > others.getOrDefault(item, 0)) {
                untimed.remove(item);
              }
            });
      }
    }
    assertEquals(new TreeSet<>(FeatureFiles.table("not-timed.txt").keySet()), untimed);
  }

  private static Map<String, Integer> occurrences(Block block, Predicate<Block.Line> wanted) {
    return Occurrences.in(
        block.lines().stream()
            .filter(wanted)
            .map(line -> line.sql().replaceAll("\\{[ni]}", "1"))
            .toList());
  }

  @Test
  void sampleFeaturesRunWithThePeersAnswers(@TempDir Path folder) throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18 with pgvector");
    Path json = folder.resolve("features.json");
    List<String> arguments =
        new ArrayList<>(List.of("--peers", "--rows=100", "--millis=0", "--json=" + json));
    SAMPLE.forEach(feature -> arguments.add("--only=" + feature));
    assertEquals(0, run(arguments.toArray(String[]::new)), out::toString);
    String figures = Files.readString(json);
    for (String feature : SAMPLE) {
      assertTrue(figures.contains("\"" + feature.substring(0, feature.indexOf('/') + 1)), feature);
    }
  }

  @Test
  void aSelectionWithoutFeaturesIsWrongUsage() {
    assertEquals(2, run("--only", "ddl/nothing"));
  }

  @Test
  void theTimedQueryComputesTheRowsThatItSkips() throws SQLException {
    String call = "concat(10 / (7 - $1))";
    ColumnCall failing =
        new ColumnCall(new Form("concat", List.of("integer"), call, call), List.of("n"), 100);
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:skipped");
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE t AS " + ColumnCall.rows(failing.columns(), failing.rows(), 1));
      assertEquals(
          "22012",
          assertThrows(SQLException.class, () -> Step.execute(statement, failing.timed("t")))
              .getSQLState());
    }
  }

  @Test
  void aDifferentAnswerFailsTheRun() {
    FeatureReport report = new FeatureReport(new PrintWriter(out));
    List<Cycle> cycles =
        List.of(1, 10, 1, 11).stream()
            .map(answer ->
                new Cycle(List.of(new Step("count", Step.Role.TIMED, () -> Step.answer(answer)))))
            .toList();
    new Contest(new Contest.Settings(100, 0, true, List.of()), report, _ -> System::nanoTime)
        .run(Group.QUERIES, cycles);
    assertTrue(report.hasFailures());
  }

  @Test
  void growthIsComparedWithThePeersOrElseWithTheSize() {
    Figure.Times own = new Figure.Times(10, 400);
    Figure beside = new Figure(Group.QUERIES, "sort", own, new Figure.Times(20, 100));
    assertEquals(List.of(4.0, 8.0), List.of(beside.worstRatio(), beside.growth()));
    assertEquals(Math.sqrt(2), beside.meanRatio(), 1e-9);
    assertEquals(4.0, new Figure(Group.QUERIES, "sort", own, null).growth());
  }
}
