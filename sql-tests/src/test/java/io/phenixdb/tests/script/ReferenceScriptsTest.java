package io.phenixdb.tests.script;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.sqltests.reference.Expectation;
import io.phenixdb.sqltests.reference.Outcome;
import io.phenixdb.sqltests.reference.Reference;
import io.phenixdb.sqltests.reference.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * The queries and modifications of all scripts have the outcomes of the reference evaluator. They
 * run as prepared statements with perturbed plans; the other script tests run them through shared
 * plans. {@code -Dphenix.test.seed} selects other perturbations.
 */
@Tag("long")
class ReferenceScriptsTest {
  private static final Pattern EVALUATED =
      Pattern.compile("(?is)[\\s(]*(SELECT|WITH|VALUES|TABLE|INSERT|UPDATE|DELETE|MERGE)\\b.*");

  private static final Map<String, Integer> VERDICTS = new TreeMap<>();

  @TestFactory
  Stream<DynamicTest> scriptsHaveTheOutcomesOfTheReference() throws Exception {
    return Scripts.files().stream()
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> run(file)));
  }

  @AfterAll
  static void printVerdicts() {
    VERDICTS.forEach((verdict, count) -> System.out.printf("%6d %s%n", count, verdict));
  }

  private static void run(Path file) throws IOException {
    SqlScript script = SqlScript.parse(file.getFileName().toString(), Files.readString(file));
    Random seeds = new Random(Long.getLong("phenix.test.seed", 1) + script.name().hashCode());
    List<String> wrong = new ArrayList<>();
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect(System.getProperty("user.name"))) {
      Reference reference = new Reference(session);
      for (SqlScript.Block block : script.blocks()) {
        Supplier<Outcome> run =
            () -> Outcome.of(() -> session.prepare(block.sql()).execute(List.of(), 0, 0));
        if (!EVALUATED.matcher(block.sql()).matches() || block.kind() == SqlScript.Kind.SHAPE) {
          var unused = run.get();
          continue;
        }
        Expectation expected = reference.expect(block.sql());
        int seed = expected.isTooLarge() ? 0 : 1 + seeds.nextInt(1_000_000);
        session.setOption("verification_seed", Integer.toString(seed));
        Outcome outcome = run.get().with(reference.contents(expected.tables()::contains));
        session.setOption("verification_seed", "0");
        Verdict verdict = expected.judge(outcome);
        // The reference knows nothing of transaction modes, limits and other reasons to refuse.
        boolean refused =
            block.kind() == SqlScript.Kind.ERROR && outcome.error().startsWith(block.argument());
        if (verdict == Verdict.WRONG && !refused) {
          wrong.add(
              "%s:%d, seed %d: %s%n%s%nExpected: %s"
                  .formatted(script.name(), block.line(), seed, block.sql(), outcome, expected));
        }
        VERDICTS.merge(
            verdict == Verdict.RIGHT ? "right" : refused ? "refused" : expected.limitation(),
            1,
            Integer::sum);
      }
    }
    assertEquals("", String.join("\n", wrong));
  }
}
