package io.phenixdb.tests.script;

import io.phenixdb.tests.script.Outcomes.Outcome;
import io.phenixdb.tests.script.PostgresMarks.Lack;
import io.phenixdb.tests.script.PostgresMarks.Verdict;
import io.phenixdb.tests.script.SqlScript.Block;
import io.phenixdb.tests.script.SqlScript.Kind;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.opentest4j.AssertionFailedError;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * Runs one script on a real PostgreSQL, and compares each block with what it expects of our
 * PostgreSQL port. Confined to one thread.
 *
 * <p>A difference needs one of the {@link PostgresMarks}. Only plans, queries of the schema {@code
 * sys}, {@code SHOW CREATE}, {@code CHECK DATABASE} and the choice of the dialect need none. Rows
 * are compared in any order unless the query has an {@code ORDER BY}.
 */
final class PostgresJudge {
  static final String CONFIRMED = "confirmed";

  private static final Pattern OWN_STATEMENT =
      Pattern.compile("(?i)\\bsys\\.\\w|^SHOW CREATE |^CHECK DATABASE|^(RE)?SET catalog_names");
  private static final Pattern TRANSACTION_CONTROL =
      Pattern.compile("(?i)BEGIN|START|COMMIT|END|ROLLBACK|SAVEPOINT|RELEASE|SET TRANSACTION");

  private final SqlScript script;
  private final PostgresMarks marks;
  private final Connection connection;
  private final Set<Lack> needed = new HashSet<>();
  private final List<String> faults = new ArrayList<>();
  private final List<String> rulings = new ArrayList<>();

  /**
   * What became of a script.
   *
   * @param rulings for each block without a fault, {@link #CONFIRMED} or the kind of its exemption
   * @param faults the differences without a mark, and the marks that are not true
   */
  record Report(List<String> rulings, List<String> faults) {}

  private PostgresJudge(String name, String text, Connection connection) {
    this.script = SqlScript.parse(name, text);
    this.marks = PostgresMarks.parse(text);
    this.connection = connection;
  }

  static Report judge(String name, String text, RealPostgres server) throws SQLException {
    try (Connection connection = server.connectToNewDatabase()) {
      return new PostgresJudge(name, text, connection).judgeAll();
    }
  }

  private Report judgeAll() throws SQLException {
    for (Block block : script.blocks()) {
      judgeBlock(Objects.requireNonNullElse(block.postgres(), block).inAnyOrder());
    }
    for (Lack lack : marks.lacks()) {
      if (!needed.contains(lack)) {
        faults.add(script.name() + ":" + lack.line() + ": no block needs '" + lack.phrase() + "'");
      }
    }
    return new Report(rulings, faults);
  }

  private void judgeBlock(Block block) throws SQLException {
    Verdict verdict = marks.verdicts().get(block.line());
    if (block.kind() == Kind.PLAN && verdict == null) {
      rulings.add("a plan");
      return;
    }
    Outcome outcome = run(block, verdict != null && verdict.accepts());
    boolean agrees = agrees(block, outcome);
    if (verdict == null) {
      (agrees ? Optional.of(CONFIRMED) : excuse(block, outcome))
          .ifPresentOrElse(rulings::add, () -> fault("the difference has no mark", block, outcome));
    } else if (agrees) {
      fault("PostgreSQL agrees, so remove the mark", block, outcome);
    } else if (!verdict.state().equals(outcome.state())
        || verdict.accepts() != (block.kind() == Kind.ERROR && outcome.state().isEmpty())) {
      fault("the mark names another difference", block, outcome);
    } else if (outcome.state().isEmpty()) {
      rulings.add(verdict.accepts() ? "only PhenixDB fails" : "another result");
    } else {
      rulings.add(block.kind() == Kind.ERROR ? "another SQLSTATE" : "only PostgreSQL fails");
    }
  }

  private Optional<String> excuse(Block block, Outcome outcome) {
    if (PostgresMarks.isUnknown(outcome) && OWN_STATEMENT.matcher(block.sql()).find()) {
      return Optional.of("sys, SHOW CREATE, CHECK DATABASE or catalog_names");
    }
    List<Lack> lacks = marks.lacks().stream().filter(each -> each.excuses(block, outcome)).toList();
    needed.addAll(lacks);
    return lacks.stream().findFirst().map(lack -> "PostgreSQL lacks " + lack.feature());
  }

  /** Runs a block so that neither a failure nor an unwanted success affects the later ones. */
  private Outcome run(Block block, boolean undo) throws SQLException {
    String sql = marks.spellings().getOrDefault(block.line(), PostgresSpelling.of(block));
    BaseConnection driver = connection.unwrap(BaseConnection.class);
    boolean open = driver.getTransactionState() == TransactionState.OPEN;
    boolean control = TRANSACTION_CONTROL.matcher(sql).lookingAt();
    boolean guarded = open && (!control || block.kind() == Kind.ERROR);
    if (guarded || (undo && !control)) {
      driver.execSQLUpdate(open ? "SAVEPOINT judged_block" : "BEGIN");
    }
    Outcome outcome = PostgresOutcomes.run(connection, sql);
    if ((undo && !control)
        || (guarded && driver.getTransactionState() == TransactionState.FAILED)) {
      driver.execSQLUpdate(open ? "ROLLBACK TO judged_block" : "ROLLBACK");
    }
    return outcome;
  }

  private boolean agrees(Block block, Outcome outcome) {
    try {
      Scripts.check(script, block, outcome);
      return true;
    } catch (AssertionFailedError e) {
      return false;
    }
  }

  private void fault(String problem, Block block, Outcome outcome) {
    String theirs =
        !outcome.state().isEmpty()
            ? "error " + outcome.state() + " " + outcome.message()
            : outcome.count() >= 0
                ? "count " + outcome.count()
                : block.kind() == Kind.COLUMNS ? outcome.columns() : outcome.rows().toString();
    String ours =
        switch (block.kind()) {
          case QUERY, QUERY_SORTED -> block.rows().toString();
          case OK, COUNT, ERROR, PLAN, COLUMNS, SHAPE ->
              block.kind().name().toLowerCase(Locale.ROOT) + " " + block.argument();
        };
    faults.add(
        "%s:%d: %s\n%s\n  expected:   %s\n  PostgreSQL: %s"
            .formatted(script.name(), block.line(), problem, block.sql(), ours, theirs));
  }
}
