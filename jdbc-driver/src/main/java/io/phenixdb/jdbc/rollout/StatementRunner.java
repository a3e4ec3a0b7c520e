package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.rollout.Report.Counter;
import io.phenixdb.jdbc.rollout.SqlTraits.Kind;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Runs the executions of one statement on the databases that the {@link Router} chooses. */
final class StatementRunner {
  private final Rollout rollout;
  private final Router router;
  private final StatementPair statements;
  private final boolean updatable;
  private @Nullable ResultCheck resultCheck;
  private @Nullable ResultCheck keyCheck;

  /** {@code updatable} says whether the statement's result sets can change rows. */
  StatementRunner(Rollout rollout, Router router, StatementPair statements, boolean updatable) {
    this.rollout = rollout;
    this.router = router;
    this.statements = statements;
    this.updatable = updatable;
  }

  /** Makes a call of one of the execute methods, and returns what the application gets. */
  @Nullable Object run(Call execution, SqlTraits sql) throws SQLException {
    resultCheck = null;
    keyCheck = null;
    statements.begin();
    router.beginStatement(sql.boundary().begins());
    if (sql.kind().isRead() && !updatable) {
      return read(execution, sql);
    }
    if (sql.kind() == Kind.TRANSACTION_END) {
      @Nullable Object[] outcome = new Object[1];
      router.end(
          sql.boundary().commits(), () -> outcome[0] = statements.answerFromPrimary(execution));
      if (sql.boundary().begins()) {
        router.chain();
      }
      return outcome[0];
    }
    if (updatable && router.writesToBoth()) {
      throw SqlErrors.unsupported("an updatable result set with writes=both");
    }
    router.beginWrite(sql);
    Object outcome = onPrimary(execution, sql);
    if (sql.kind() == Kind.SETTING) {
      recordSetting(execution, sql);
    } else if (sql.kind().compareTo(Kind.UNKNOWN_CALL) >= 0) {
      router.writeSecond(sql, secondary -> repeat(secondary, execution, sql, outcome));
    }
    router.endWrite(sql);
    return outcome;
  }

  /** What compares the rows of the latest execution; null after the first call. */
  @Nullable ResultCheck takeResultCheck() {
    ResultCheck check = resultCheck;
    resultCheck = null;
    return check;
  }

  /** What compares the generated keys of the latest execution; null after the first call. */
  @Nullable ResultCheck takeKeyCheck() {
    ResultCheck check = keyCheck;
    keyCheck = null;
    return check;
  }

  private @Nullable Object read(Call execution, SqlTraits sql) throws SQLException {
    Report report = rollout.report();
    if (router.drawsSecondaryRead()) {
      try {
        Connection secondary =
            statements.recipe().isRepeatable() ? router.secondaryConnection() : null;
        if (secondary != null) {
          Object outcome = statements.answerFromSecondary(secondary, execution);
          router.secondaryAnswered();
          report.count(Counter.NEW_READS);
          return outcome;
        }
      } catch (SQLException | RuntimeException e) {
        if (statements.wasInterrupted(e)) {
          throw e;
        }
        report.add("error", sql.redacted(), router.secondary().failed(e, sql));
      }
      router.leaveSecondary();
      report.count(Counter.FALLBACKS);
    }
    report.count(router.isNewPrimary() ? Counter.NEW_READS : Counter.OLD_READS);
    return sql.kind() == Kind.READ && router.drawsShadow()
        ? readWithShadow(execution, sql)
        : onPrimary(execution, sql);
  }

  private @Nullable Object readWithShadow(Call execution, SqlTraits sql) throws SQLException {
    Shadows.Read read =
        new Shadows.Read(
            router.secondary().endpoint(),
            router.session(),
            statements.recipe().snapshot(),
            execution,
            sql);
    long start = System.nanoTime();
    Object outcome = onPrimary(execution, sql);
    long nanos = System.nanoTime() - start;
    resultCheck = digest -> rollout.shadows().submit(read, digest, nanos);
    return outcome;
  }

  private @Nullable Object onPrimary(Call execution, SqlTraits sql) throws SQLException {
    try {
      return statements.answerFromPrimary(execution);
    } catch (SQLException e) {
      router.primaryFailed(e, sql);
      if (router.writesToBoth()
          && sql.kind() == Kind.WRITE
          && (mayHaveWritten(e) || sql.hiddenCommit() == SqlTraits.HiddenCommit.IN_SCRIPT)) {
        router.missed(sql, "the write failed on the old database, but may have taken effect");
      }
      throw e;
    }
  }

  private static boolean mayHaveWritten(SQLException failure) {
    if (failure instanceof BatchUpdateException batch && batch.getUpdateCounts() != null) {
      return Arrays.stream(batch.getUpdateCounts()).anyMatch(c -> c != Statement.EXECUTE_FAILED);
    }
    return Link.stateOf(failure).startsWith("08");
  }

  private void recordSetting(Call execution, SqlTraits sql) {
    Recipe recipe = statements.recipe().snapshot();
    SessionSetting.Change replay =
        connection -> {
          try (Statement statement = recipe.create(connection)) {
            recipe.execute(statement, execution, false);
          }
        };
    String key = sql.setting() == null ? recipe + " " + execution : sql.setting();
    router.changeSession(new SessionSetting(key, replay), true);
  }

  /** Runs a second write, and returns how its update counts differ from the first's, or null. */
  private @Nullable String repeat(
      Connection secondary, Call execution, SqlTraits sql, @Nullable Object first)
      throws SQLException {
    if (!statements.recipe().isRepeatable()) {
      return "a parameter is too large to be sent twice";
    }
    Statement statement = statements.secondary(secondary);
    Object second = statements.repeat(statement, execution);
    if (second instanceof ResultSet || Boolean.TRUE.equals(second)) {
      ResultDigest rows =
          ResultDigest.of(second instanceof ResultSet own ? own : statement.getResultSet());
      resultCheck = sql.kind() == Kind.WRITE ? compareWith(rows, sql, "returned values") : null;
      return null;
    }
    if (statements.recipe().requestsKeys(execution)) {
      keyCheck = compareWith(ResultDigest.of(statement.getGeneratedKeys()), sql, "generated keys");
    }
    if (!sql.countsRows()) {
      return null;
    }
    long[] oldCounts = counts(first, statements.answering());
    long[] newCounts = counts(second, statement);
    for (int i = 0; i < Math.min(oldCounts.length, newCounts.length); i++) {
      if (oldCounts[i] >= 0 && newCounts[i] >= 0 && oldCounts[i] != newCounts[i]) {
        return "changed rows: old " + oldCounts[i] + ", new " + newCounts[i];
      }
    }
    return null;
  }

  private ResultCheck compareWith(ResultDigest second, SqlTraits sql, String what) {
    return first -> {
      String column = first == null ? null : first.differingNamedColumn(second);
      if (column != null) {
        rollout.diverge(sql.redacted(), "the " + what + " differ in column " + column);
      }
    };
  }

  private static long[] counts(@Nullable Object outcome, Statement statement) throws SQLException {
    if (outcome instanceof long[] counts) {
      return counts;
    } else if (outcome instanceof int[] counts) {
      return Arrays.stream(counts).asLongStream().toArray();
    }
    return new long[] {outcome instanceof Number n ? n.longValue() : statement.getUpdateCount()};
  }
}
