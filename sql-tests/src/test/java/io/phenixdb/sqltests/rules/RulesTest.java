package io.phenixdb.sqltests.rules;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.planner.plan.verification.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the cases of the files in {@code rules}. Each file has a database of its own. */
@Tag("long")
@Tag("required")
class RulesTest {
  private static final Path FILES = Path.of("src/test/resources/rules");

  @TempDir private Path folder;

  static List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(FILES)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private static List<RuleCase> cases(String file) throws IOException {
    return Stream.of(Files.readString(FILES.resolve(file)).split("\n\n", -1))
        .map(RuleCase::parse)
        .toList();
  }

  @Test
  void eachRuleHasACaseWhereItFiresAndOneWhereItMustNot() throws IOException {
    Set<String> missing = new TreeSet<>();
    for (Rule rule : Rule.values()) {
      missing.addAll(List.of(rule.title() + " fires", rule.title() + " stays"));
    }
    for (String file : files()) {
      cases(file).forEach(each -> missing.remove(each.head().split(":", -1)[0]));
    }
    assertEquals(Set.of(), missing);
  }

  @ParameterizedTest
  @MethodSource("files")
  void eachCaseHasItsPlanAndItsRows(String file) throws IOException, SQLException {
    boolean updates = System.getProperty("phenix.rules.update") != null;
    List<Executable> checks = new ArrayList<>();
    StringJoiner updated = new StringJoiner("\n\n", "", "\n");
    try (CaseRunner runner = new CaseRunner(folder, checks::add)) {
      for (RuleCase each : cases(file)) {
        List<String> plan = runner.run(each);
        checks.add(() -> assertEquals(updates ? plan : each.plan(), plan, each.head()));
        updated.add(each.text(plan));
      }
    }
    if (updates) {
      Files.writeString(FILES.resolve(file), updated.toString());
    }
    assertAll(checks);
  }
}
