package io.phenixdb.tests.script;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.phenixdb.tests.script.Databases.Way;
import io.phenixdb.tests.script.SqlScript.Block;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs the scripts under seeds of verification mode. Plans may differ there, and so may the order
 * of rows without ORDER BY. {@code -Dphenix.test.scale} gives each script that many seeds.
 */
@Tag("long")
class PerturbedScriptsTest {
  private static final long FIRST_SEED = Long.getLong("phenix.test.seed", 1);
  private static final Pattern LONG_FRACTION = Pattern.compile("\\d+\\.\\d{13,}");
  private static final int SEEDS = Integer.getInteger("phenix.test.scale", 1);

  @TestFactory
  List<DynamicTest> noSeedChangesAResult() throws Exception {
    List<DynamicTest> tests = new ArrayList<>();
    for (Path file : Scripts.files()) {
      SqlScript script = SqlScript.parse(file.getFileName().toString(), Files.readString(file));
      for (int i = 0; i < SEEDS; i++) {
        long seed = script.name().hashCode() + FIRST_SEED + i;
        tests.add(DynamicTest.dynamicTest(script.name() + " " + seed, () -> run(script, seed)));
      }
    }
    return tests;
  }

  private static Block rounded(Block block) {
    return new Block(
        block.line(), block.kind(), block.argument(), block.sql(), rounded(block.rows()), null);
  }

  private static Outcomes.Outcome rounded(Outcomes.Outcome outcome) {
    return new Outcomes.Outcome(
        outcome.state(),
        outcome.message(),
        outcome.count(),
        outcome.columns(),
        rounded(outcome.rows()));
  }

  /** The last digits of a floating-point aggregate depend on how its rows are split. */
  private static List<String> rounded(List<String> rows) {
    return rows.stream()
        .map(row ->
            LONG_FRACTION
                .matcher(row)
                .replaceAll(number ->
                    new BigDecimal(number.group())
                        .setScale(12, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString()))
        .toList();
  }

  private static void run(SqlScript script, long seed) throws Exception {
    List<Executable> checks = new ArrayList<>();
    try (Databases database = Databases.open(Way.EMBEDDED, script.name() + "-perturbed");
        Connection connection = database.connect()) {
      assertEquals("", Outcomes.run(connection, "SET verification_seed = " + seed).state());
      for (Block block : script.blocks()) {
        Outcomes.Outcome outcome = Outcomes.run(connection, block.sql());
        checks.add(
            block.sql().startsWith("EXPLAIN")
                ? () -> assertNotEquals("XX000", outcome.state(), block.sql() + outcome.message())
                : () -> Scripts.check(script, rounded(block.inAnyOrder()), rounded(outcome)));
      }
    }
    assertAll("seed " + seed, checks);
  }
}
