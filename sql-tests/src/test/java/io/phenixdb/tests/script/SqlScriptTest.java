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
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;

class SqlScriptTest {
  private static final Set<String> QUICK_ON_POSTGRES =
      Set.of(
          "constraint-kinds.sqltest",
          "disabled-triggers.sqltest",
          "schema-usage.sqltest",
          "vector-filters.sqltest");

  @TestFactory
  Stream<DynamicTest> scriptsHaveTheirResultsEmbedded() throws Exception {
    return tests(Way.EMBEDDED);
  }

  @Tag("long")
  @TestFactory
  Stream<DynamicTest> scriptsHaveTheirResultsRemote() throws Exception {
    return tests(Way.REMOTE);
  }

  @TestFactory
  Stream<DynamicTest> someScriptsHaveTheirResultsOnThePostgresPort() throws Exception {
    return tests(Way.POSTGRES).filter(test -> QUICK_ON_POSTGRES.contains(test.getDisplayName()));
  }

  @Tag("long")
  @TestFactory
  Stream<DynamicTest> scriptsHaveTheirResultsOnThePostgresPort() throws Exception {
    return tests(Way.POSTGRES);
  }

  @Tag("long")
  @TestFactory
  Stream<DynamicTest> scriptsHaveTheirResultsOnFourShards() throws Exception {
    return tests(Way.SHARDED);
  }

  /** Each script needs a new cluster, so all of them run only with {@code -Dphenix.test.scale}. */
  @Tag("long")
  @TestFactory
  Stream<DynamicTest> scriptsHaveTheirResultsOnTheShardsOfACluster() throws Exception {
    Set<String> some =
        Set.of(
            "constraint-kinds",
            "ordered-indexes",
            "referential-actions",
            "row-security-search",
            "text-variants",
            "valid-time",
            "vector-filters");
    boolean all =
        Integer.getInteger("phenix.test.scale", 1) > 1
            || System.getProperty("phenix.script") != null;
    return tests(Way.CLUSTER)
        .filter(test -> all || some.contains(test.getDisplayName().replace(".sqltest", "")));
  }

  private static Stream<DynamicTest> tests(Way way) throws Exception {
    List<DynamicTest> tests = new ArrayList<>();
    for (Path file : scripts()) {
      SqlScript script = SqlScript.parse(file.getFileName().toString(), Files.readString(file));
      assertFalse(script.blocks().isEmpty(), script.name());
      if (!way.hasShards() || script.runsOnShards()) {
        tests.add(DynamicTest.dynamicTest(script.name(), () -> run(script, way)));
      }
    }
    return tests.stream();
  }

  /** All scripts, or those whose names begin as {@code -Dphenix.script} says. */
  private static List<Path> scripts() throws IOException, URISyntaxException {
    Path folder =
        Path.of(Objects.requireNonNull(SqlScriptTest.class.getResource("/scripts")).toURI());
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

  private static void run(SqlScript script, Way way) throws Exception {
    try (Databases database = Databases.open(way, script.name());
        Connection connection = database.connect()) {
      List<Executable> checks = new ArrayList<>();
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

        if (!way.hasShards()) {
          checks.add(() -> check(script, block, outcome));
        } else if (!script.unshardedLines().contains(block.line())) {
          checks.add(() -> check(script, block.inAnyOrder(), outcome));
        }
      }
      assertAll(checks);
    }
  }

  private static void check(SqlScript script, Block block, Outcome outcome) {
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
