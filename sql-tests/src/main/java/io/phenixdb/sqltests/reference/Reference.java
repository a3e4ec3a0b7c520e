package io.phenixdb.sqltests.reference;

import io.phenixdb.executor.connection.EmbeddedSession;
import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Evaluates statements as the next statement of a session would see them, without changing
 * anything. Confined to the session's thread.
 */
public final class Reference {
  /** How many combinations of open choices are tried. */
  private static final int MAX_EVALUATIONS = 48;

  /** Nested loops could not finish over a larger table. */
  private static final int MAX_ROWS = 5_000;

  private final EmbeddedSession session;

  /** The reference for a session of an embedded database. */
  public Reference(Session session) {
    this.session = (EmbeddedSession) session;
  }

  /** What a statement may do. Call it before the engine runs a modification. */
  public Expectation expect(String sql) {
    return expect(sql, _ -> false);
  }

  /** The same, but it looks for further outcomes only until it has enough. */
  public Expectation expect(String sql, Predicate<Expectation> enough) {
    return session.inspect((planning, execution) -> {
      List<Possibility> found = new ArrayList<>();
      try {
        BoundStatement statement = BoundStatement.of(sql, planning, session.functions());
        if (statement.plan() instanceof ModifyPlan
            && execution.setting("session_replication_role").equals("replica")) {
          throw new NotEvaluated("a session that ignores foreign keys");
        }
        Tables tables = new Tables(execution.transaction(), MAX_ROWS);
        Choices choices = new Choices();
        Steps steps = new Steps();
        while (true) {
          StatementRun run = new StatementRun(statement, execution, tables, choices, steps);
          found.add(run.run());
          if (!choices.advance()) {
            found.addAll(run.constantErrors());
            return new Expectation(found, "");
          }
          Expectation some = new Expectation(found, Expectation.OPEN);
          if (found.size() == MAX_EVALUATIONS || enough.test(some)) {
            return some;
          }
        }
      } catch (NotEvaluated e) {
        return new Expectation(
            found, found.isEmpty() ? String.valueOf(e.getMessage()) : Expectation.OPEN);
      } catch (DatabaseException e) {
        return new Expectation(List.of(), Expectation.NOT_BOUND);
      }
    });
  }

  /** The rows of tables, by their qualified names. Row policies do not apply. */
  public Map<String, List<List<String>>> contents(Predicate<String> names) {
    return session.inspect((_, execution) -> {
      Tables tables = new Tables(execution.transaction(), Integer.MAX_VALUE);
      Map<String, List<List<String>>> contents = new TreeMap<>();
      tables
          .catalog()
          .tables()
          .forEach((name, table) -> {
            if (names.test(name.toString())) {
              contents.put(name.toString(), Texts.of(table, tables.rows(table)));
            }
          });
      return contents;
    });
  }
}
