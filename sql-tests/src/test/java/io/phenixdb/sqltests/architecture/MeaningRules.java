package io.phenixdb.sqltests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The planner and the evaluators cannot find out how a client is connected. */
abstract class MeaningRules {
  @Test
  void nothingThatComputesKnowsADialectOrAPort() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.phenixdb.planner..",
            "io.phenixdb.executor.command..",
            "io.phenixdb.executor.expression..",
            "io.phenixdb.executor.function..",
            "io.phenixdb.executor.operator..")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "io\\.phenixdb\\.(.*\\.Dialect|jdbc\\.(?!encryption).*|server\\..*|executor\\.connection\\.avatica\\..*)")
        .check(ArchitectureTest.classesIn("io.phenixdb"));
  }

  /** The compiler inlines the name of a setting, so this rule reads the sources. */
  @Test
  void theClientsChoiceOfNamesOnlyReachesTheNameOfTheDefaultSchema() throws IOException {
    Set<String> readers = new TreeSet<>();
    for (String module : List.of("planner", "executor")) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src", "main", "java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String source = Files.readString(file);
          if (!file.toString().contains("avatica")
              && (source.contains("CATALOG_NAMES") || source.contains("\"catalog_names"))) {
            readers.add(file.getFileName().toString());
          }
        }
      }
    }
    assertEquals(
        Set.of(
            "ExecutionContext.java",
            "SessionFacts.java",
            "SessionOptions.java",
            "SettingDefinition.java"),
        readers);
  }
}
