package io.phenixdb.sqltests.judge;

import io.phenixdb.sqltests.generator.Rendering;
import io.phenixdb.sqltests.generator.Sql;
import io.phenixdb.sqltests.reference.Expectation;
import io.phenixdb.sqltests.reference.Outcome;
import io.phenixdb.sqltests.reference.Tolerance;
import io.phenixdb.sqltests.reference.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs steps on new databases. The reference judges both the engine and PostgreSQL, because only it
 * knows which answers SQL allows. Confined to one thread.
 */
final class Trial implements AutoCloseable {
  /** PostgreSQL commits each statement, while the engine also reads its own uncommitted rows. */
  static final Sql BEGIN = Sql.of("BEGIN").inPostgres(null);

  static final Sql COMMIT = Sql.of("COMMIT").inPostgres(null);

  private final Map<Sql, Sql> replacements;
  private final Setup setup;
  private Report report = new Report();
  private boolean changed;
  private final Engine engine;

  /** Null if there is none, or once its tables differ for a reason that SQL allows. */
  private @Nullable Postgres postgres;

  /**
   * A trial.
   *
   * @param replacements what a reduction has replaced; it may change between steps
   */
  Trial(Setup setup, Map<Sql, Sql> replacements) {
    this.replacements = replacements;
    this.setup = setup;
    this.postgres = setup.postgresUrl() instanceof String url ? new Postgres(url) : null;
    this.engine = new Engine(setup, replacements);
  }

  Engine engine() {
    return engine;
  }

  Setup setup() {
    return setup;
  }

  Map<Sql, Sql> replacements() {
    return replacements;
  }

  /** Runs a step, and counts it in a report. Returns null if all is right. */
  @Nullable Difference run(Step step, Report counts) {
    report = counts;
    changed = false;
    return switch (step) {
      case Step.Command command -> command(command.sql());
      case Step.Query query -> query(query);
      case Step.Change change -> change(change);
    };
  }

  /** Whether the last step has changed the database or the session. */
  boolean hasChanged() {
    return changed;
  }

  private String text(Sql sql, Rendering.Reader reader) {
    return Rendering.of(sql, reader, replacements).text();
  }

  private @Nullable Postgres postgresFor(Sql sql) {
    return Rendering.of(sql, Rendering.Reader.POSTGRES, replacements).isExpressible()
        ? postgres
        : null;
  }

  private @Nullable Difference command(Sql sql) {
    Outcome own = engine.run(sql, Way.PLAIN);
    if (own.isInternalError()) {
      return new Difference(Way.PLAIN, own, "no internal error", true);
    }
    changed = !own.failed();
    if (own.failed()) {
      report.refused("the engine", own, text(sql, Rendering.Reader.ENGINE));
      if (!own.isUnsupported()
          && postgresFor(sql) instanceof Postgres peer
          && !peer.run(text(sql, Rendering.Reader.POSTGRES)).failed()) {
        return new Difference(Way.PLAIN, own, "no error, as in PostgreSQL", true);
      }
    } else if (postgresFor(sql) instanceof Postgres peer) {
      Outcome other = peer.run(text(sql, Rendering.Reader.POSTGRES));
      if (other.failed()) {
        report.refused("PostgreSQL", other, text(sql, Rendering.Reader.POSTGRES));
        dropPostgres();
      }
    }
    return null;
  }

  private @Nullable Difference query(Step.Query query) {
    Sql sql = query.sql();
    String text = text(sql, Rendering.Reader.REFERENCE);
    Expectation expected = engine.reference().expect(text, _ -> true);
    if (expected.isTooLarge()) {
      report.add(Report.STATEMENTS, "too large for the reference");
      return null;
    }
    Map<Way, Outcome> own = new LinkedHashMap<>();
    query.ways().forEach(way -> own.put(way, engine.run(sql, way)));
    Outcome other =
        postgresFor(sql) instanceof Postgres peer
            ? peer.run(text(sql, Rendering.Reader.POSTGRES))
            : null;
    Predicate<Expectation> explainsAll =
        some ->
            own.values().stream().allMatch(each -> some.judge(each) == Verdict.RIGHT)
                && (other == null || other.failed() || some.judge(other) == Verdict.RIGHT);
    if (expected.isOpen() && !explainsAll.test(expected)) {
      expected = engine.reference().expect(text, explainsAll);
    }
    if (own.values().stream().anyMatch(each -> !each.rows().isEmpty())) {
      report.add(Report.STATEMENTS, Report.WITH_ROWS);
    }
    report.add(Report.STATEMENTS, Report.QUERIES);
    return judge(sql, expected, own, other);
  }

  private @Nullable Difference change(Step.Change change) {
    Sql sql = change.sql();
    Expectation expected = engine.reference().expect(text(sql, Rendering.Reader.REFERENCE));
    if (expected.isTooLarge()) {
      report.add(Report.STATEMENTS, "too large for the reference");
      return null;
    }
    report.add(Report.STATEMENTS, "modifications");
    Map<Way, Outcome> own = new LinkedHashMap<>();
    change.ways().forEach(way -> own.put(way, engine.tried(sql, way)));
    Outcome first = own.values().iterator().next();
    Postgres peer = postgresFor(sql);
    Outcome other =
        peer == null
            ? null
            : peer.begin(text(sql, Rendering.Reader.POSTGRES), engine.contents().keySet());
    Difference difference = judge(sql, expected, own, other);
    boolean agree =
        other == null ? postgres == null : !other.failed() && haveSameTables(first, other);
    if (difference == null
        && other != null
        && expected.needsPeer()
        && !first.failed()
        && !isExcused(other)) {
      report.add(Report.VERDICTS, "judged by PostgreSQL alone");
      difference =
          agree && Tolerance.areSame(first.rows(), other.rows())
              ? null
              : new Difference(null, other, "the engine's " + first);
    }
    boolean kept = change.kept() && difference == null && !first.failed() && agree;
    if (peer != null) {
      peer.end(kept);
    }
    return kept ? keep(sql, expected, first) : difference;
  }

  /** A statement that commits by itself takes other paths than one in a transaction. */
  private @Nullable Difference keep(Sql sql, Expectation expected, Outcome tried) {
    Outcome outcome = engine.run(sql, Way.PLAIN).with(engine.contents());
    changed = true;
    if (!haveSameTables(outcome, tried)) {
      dropPostgres();
    }
    return expected.judge(outcome) == Verdict.WRONG
        ? new Difference(Way.PLAIN, outcome, expected.toString(), true)
        : null;
  }

  private boolean haveSameTables(Outcome first, Outcome second) {
    return first.tables().keySet().equals(second.tables().keySet())
        && first.tables().entrySet().stream()
            .allMatch(table ->
                Tolerance.areSame(
                    table.getValue(), second.tables().getOrDefault(table.getKey(), List.of())));
  }

  private @Nullable Difference judge(
      Sql sql, Expectation expected, Map<Way, Outcome> own, @Nullable Outcome other) {
    boolean sameText =
        text(sql, Rendering.Reader.ENGINE).equals(text(sql, Rendering.Reader.REFERENCE));
    for (Map.Entry<Way, Outcome> run : own.entrySet()) {
      Outcome outcome = run.getValue();
      boolean bound =
          sameText
              && expected.isBound()
              && run.getKey().preparation() != Way.Preparation.PARAMETERS;
      Verdict verdict = expected.judge(outcome);
      if (outcome.isRefusal() && !bound) {
        if (other != null && !other.failed() && !outcome.isUnsupported()) {
          return new Difference(run.getKey(), outcome, "no error, as in PostgreSQL");
        } else if (other == null || !other.failed()) {
          report.refused("the engine", outcome, text(sql, Rendering.Reader.ENGINE));
        }
      } else if (verdict == Verdict.WRONG
          && !(outcome.isDataError() && other != null && other.isDataError())) {
        return new Difference(run.getKey(), outcome, expected.toString());
      } else {
        report.add(
            Report.VERDICTS,
            verdict == Verdict.RIGHT ? Report.RIGHT : "unknown: " + expected.limitation());
      }
    }
    if (own.values().stream()
        .allMatch(each -> !each.failed() && expected.judge(each) == Verdict.RIGHT)) {
      report.confirm(text(sql, Rendering.Reader.ENGINE));
    }
    if (other == null) {
      return null;
    }
    if (other.isRefusal()) {
      report.refused("PostgreSQL", other, text(sql, Rendering.Reader.POSTGRES));
    } else if (!isExcused(other)) {
      Verdict verdict = expected.judge(other);
      if (verdict == Verdict.WRONG) {
        return new Difference(null, other, expected.toString());
      }
      report.add(
          Report.VERDICTS, verdict == Verdict.RIGHT ? Report.CONFIRMED : "unknown for PostgreSQL");
    }
    return null;
  }

  /**
   * Whether an error of PostgreSQL says nothing about us. It may come from a row that our plans
   * skip. PostgreSQL also checks unique keys after each row, where the standard checks them after
   * the statement.
   */
  private static boolean isExcused(Outcome other) {
    return other.isDataError()
        || other.isRefusal()
        || Stream.of("23505", "57014").anyMatch(other.error()::startsWith);
  }

  private void dropPostgres() {
    if (postgres != null) {
      report.add(Report.STATEMENTS, "schemas that PostgreSQL left early");
      postgres.close();
      postgres = null;
    }
  }

  @Override
  public void close() {
    engine.close();
    if (postgres != null) {
      postgres.close();
    }
  }
}
