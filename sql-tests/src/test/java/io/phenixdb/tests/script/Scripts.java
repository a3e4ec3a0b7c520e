package io.phenixdb.tests.script;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.tests.script.Databases.Way;
import io.phenixdb.tests.script.Outcomes.Outcome;
import io.phenixdb.tests.script.SqlScript.Block;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.AssertionFailedError;

/**
 * Runs the SQL scripts as tests. Stateless.
 *
 * <p>{@code -Dphenix.script} selects scripts by the beginnings of their names. With {@code
 * -Dphenix.script.update=FOLDER}, actual results replace the expected ones in the scripts there.
 */
final class Scripts {
  /** A block that did not do what it expects. */
  record Difference(Block block, Outcome outcome, AssertionFailedError failure) {}

  private Scripts() {}

  /** A test for each selected script that can run in this way, named as its file. */
  static Stream<DynamicTest> tests(Way way) throws IOException, URISyntaxException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Path file : files()) {
      SqlScript script = SqlScript.parse(file.getFileName().toString(), Files.readString(file));
      assertFalse(script.blocks().isEmpty(), script.name());
      if (!way.hasShards() || script.runsOnShards()) {
        tests.add(DynamicTest.dynamicTest(script.name(), () -> test(script, way)));
      }
    }
    return tests.stream();
  }

  /** The selected scripts. */
  static List<Path> files() throws IOException, URISyntaxException {
    Path folder = Path.of(Objects.requireNonNull(Scripts.class.getResource("/scripts")).toURI());
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(path -> path.toString().endsWith(".sqltest"))
          .filter(path ->
              Stream.of(System.getProperty("phenix.script", "").split(","))
                  .anyMatch(path.getFileName().toString()::startsWith))
          .sorted()
          .toList();
    }
  }

  private static void test(SqlScript script, Way way) throws Exception {
    List<Difference> differences = run(script, way);
    String folder = System.getProperty("phenix.script.update");
    if (folder != null && !differences.isEmpty() && (way == Way.EMBEDDED || way == Way.POSTGRES)) {
      Path file = Path.of(folder, script.name());
      ScriptUpdate update = new ScriptUpdate(Files.readString(file), way == Way.POSTGRES);
      for (Difference difference : List.copyOf(differences).reversed()) {
        if (update.replace(difference.block(), difference.outcome())) {
          differences.remove(difference);
        }
      }
      Files.writeString(file, update.text());
    }
    assertAll(
        differences.stream()
            .map(difference ->
                () -> {
                  throw difference.failure();
                }));
  }

  /** Runs a script on a new database, and returns its differences in the order of the blocks. */
  static List<Difference> run(SqlScript script, Way way) throws Exception {
    List<Difference> differences = new ArrayList<>();
    try (Databases database = Databases.open(way, script.name());
        Connection connection = database.connect()) {
      for (Block written : script.blocks()) {
        Block block =
            way == Way.POSTGRES ? Objects.requireNonNullElse(written.postgres(), written) : written;
        if (way == Way.CLUSTER && script.standaloneLines().contains(block.line())) {
          continue;
        }
        Outcome outcome =
            way == Way.POSTGRES
                ? PostgresOutcomes.run(connection, block)
                : Outcomes.run(connection, block.sql());
        try {
          if (!way.hasShards()) {
            check(script, block, outcome);
          } else if (!script.unshardedLines().contains(block.line())) {
            check(script, block.inAnyOrder(), outcome);
          }
        } catch (AssertionFailedError failure) {
          differences.add(new Difference(block, outcome, failure));
        }
      }
    }
    return differences;
  }

  static void check(SqlScript script, Block block, Outcome outcome) {
    String place = script.name() + ":" + block.line() + ": " + block.sql() + "\n";
    String expectedState = block.kind() == SqlScript.Kind.ERROR ? block.argument() : "";
    assertEquals(expectedState, outcome.state(), place + outcome.message());
    switch (block.kind()) {
      case OK, ERROR -> {}
      case COUNT -> assertEquals(Long.parseLong(block.argument()), outcome.count(), place);
      case QUERY -> assertEquals(block.rows(), outcome.rows(), place);
      case QUERY_SORTED ->
          assertEquals(
              block.rows().stream().sorted().toList(),
              outcome.rows().stream().sorted().toList(),
              place);
      case PLAN ->
          assertTrue(
              outcome.rows().stream().anyMatch(row -> row.contains(block.argument())),
              place + String.join("\n", outcome.rows()));
      case COLUMNS -> assertEquals(block.argument(), outcome.columns(), place);
      case SHAPE -> assertEquals(Integer.parseInt(block.argument()), outcome.rows().size(), place);
    }
  }
}
