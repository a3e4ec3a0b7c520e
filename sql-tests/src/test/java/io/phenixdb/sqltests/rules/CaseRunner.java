package io.phenixdb.sqltests.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.sqltests.reference.Expectation;
import io.phenixdb.sqltests.reference.Outcome;
import io.phenixdb.sqltests.reference.Reference;
import io.phenixdb.sqltests.reference.Verdict;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs cases in a new database. The rule of a case fires or not. Its rows are those of the
 * reference evaluator, where that has an answer, and are the same without optional rules and under
 * some seeds.
 */
final class CaseRunner implements AutoCloseable {
  private static final int SEEDS = Integer.getInteger("phenix.test.scale", 1);

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("tester");
  private final Path folder;
  private final List<Connection> sources = new ArrayList<>();
  private final Consumer<Executable> checks;

  /**
   * A runner that passes its assertions on.
   *
   * @param folder takes the place of {@code $FOLDER}
   */
  CaseRunner(Path folder, Consumer<Executable> checks) {
    this.folder = folder;
    this.checks = checks;
    session.setOption("verification", "on");
    require("ALTER SYSTEM SET learn_plans = off");
  }

  /** Runs a block, and returns its plan if it has one. */
  List<String> run(RuleCase block) throws SQLException {
    if (block.source() instanceof String url) {
      fill(url, block.statements());
    } else if (block.isSetup()) {
      block.statements().forEach(this::require);
    }
    if (!block.hasPlan()) {
      return List.of();
    }
    List<String> plan = plan(block);
    checkRows(block.statements().getFirst(), block.head());
    return plan;
  }

  /** The connection stays open, because a database in memory ends with it. */
  private void fill(String url, List<String> statements) throws SQLException {
    sources.add(DriverManager.getConnection(expanded(url)));
    try (Statement statement = sources.getLast().createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private List<String> plan(RuleCase block) {
    List<String> before = timesOf(block.rule());
    Outcome plan = execute("EXPLAIN " + block.statements().getFirst());
    boolean fired = !before.equals(timesOf(block.rule()));
    checks.accept(() -> assertEquals(block.fires(), fired, block.head()));
    return plan.rows().stream()
        .flatMap(row -> row.getFirst().lines())
        .map(line -> line.replaceAll(" \\(rows=\\d+\\)", "").replace(folder.toString(), "$FOLDER"))
        .toList();
  }

  private void checkRows(String query, String head) {
    Outcome usual = execute(query);
    checks.accept(() -> assertEquals("", usual.error(), head));
    Expectation expected =
        new Reference(session).expect(expanded(query), some -> judge(some, usual) == Verdict.RIGHT);
    checks.accept(
        () -> assertNotEquals(Verdict.WRONG, judge(expected, usual), head + usual + expected));
    List<String> settings = new ArrayList<>(List.of("enable_rewrites = off"));
    IntStream.rangeClosed(1, SEEDS)
        .forEach(seed -> settings.add("verification_seed = " + (query.hashCode() + (long) seed)));
    for (String setting : settings) {
      require("SET " + setting);
      Outcome other = execute(query);
      require("RESET " + setting.substring(0, setting.indexOf(' ')));
      checks.accept(() -> assertEquals(lines(usual), lines(other), head + ", " + setting));
    }
  }

  private static Verdict judge(Expectation expected, Outcome outcome) {
    return expected.judge(outcome);
  }

  /** Reads how often a rule has fired, without adding to any count. */
  private List<String> timesOf(String rule) {
    session.setOption("verification", "off");
    Outcome times =
        execute(
            "SELECT times FROM sys.plan_coverage WHERE kind = 'rule' AND name = '" + rule + "'");
    session.setOption("verification", "on");
    return lines(times);
  }

  /** The error, or the sorted rows. */
  private static List<String> lines(Outcome outcome) {
    return outcome.failed()
        ? List.of(outcome.error())
        : outcome.rows().stream().map(row -> String.join("|", row)).sorted().toList();
  }

  private void require(String sql) {
    assertEquals("", execute(sql).error(), sql);
  }

  private Outcome execute(String sql) {
    return Outcome.of(() -> session.prepare(expanded(sql)).execute(List.of(), 0, 0));
  }

  private String expanded(String sql) {
    return sql.replace("$FOLDER", folder.toString());
  }

  @Override
  public void close() throws SQLException {
    session.close();
    database.close();
    for (Connection source : sources) {
      source.close();
    }
  }
}
