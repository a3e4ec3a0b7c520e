package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.rollout.Settings.Writes;
import io.phenixdb.jdbc.rollout.SqlTraits.HiddenCommit;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the session and the transaction of one connection, and chooses the databases for its
 * statements. Confined to one thread.
 *
 * <p>The primary is the database whose writes count: the old one, or the new one with {@code
 * writes=new}. While the old one is the primary, the new one is the secondary. No failure of the
 * secondary reaches the application, unless hiding it would break the transaction's isolation.
 */
final class Router {
  private static final int MAX_SESSION_SETTINGS = 256;

  /** Work on the secondary. */
  interface SecondWrite {
    /** Does the work, and returns how its outcome differs from the primary's, or null. */
    @Nullable String run(Connection secondary) throws SQLException;
  }

  /** The state of a transaction, or of one statement in auto-commit mode. */
  private static final class Transaction {
    final Settings settings;
    final Map<Savepoint, Savepoint> secondSavepoints = new HashMap<>();
    boolean readsNew;
    boolean hasReadNew;
    boolean hasWritten;
    boolean hasSecondWrites;
    boolean hasFailed;
    boolean hasChangedSession;

    /** A statement that may have committed writes which the secondary can still roll back. */
    @Nullable String committingSql;

    @Nullable String missedSql;
    String missedDetail = "";

    Transaction(Settings settings) {
      this.settings = settings;
    }
  }

  private final Rollout rollout;
  private final Link oldLink;
  private final Link newLink;
  private final boolean mySql;
  private final SessionCertainty certainty = new SessionCertainty();
  private List<SessionSetting> session = List.of();
  private @Nullable Transaction transaction;
  private Settings settings;
  private boolean autoCommit = true;
  private boolean readOnly;
  private boolean repeatableReads;

  Router(Rollout rollout, RolloutUrl url) {
    this.rollout = rollout;
    this.mySql = url.isMySql();
    this.settings = rollout.settings();
    this.oldLink =
        new Link(url.oldDatabase(), rollout.breaker(), rollout.report(), url.timeoutMillis());
    this.newLink =
        new Link(url.newDatabase(), rollout.breaker(), rollout.report(), url.timeoutMillis());
  }

  /** Fixes the settings for the next statement, and begins a transaction if it needs one. */
  void beginStatement(boolean beginsTransaction) {
    if (transaction == null) {
      settings = rollout.settings();
      if (!autoCommit || beginsTransaction) {
        transaction = new Transaction(settings);
        transaction.readsNew = readOnly && settings.drawsNewRead();
      }
    }
  }

  /** Adopts the latest settings, unless a transaction is open. */
  void refresh() {
    settings = transaction == null ? rollout.settings() : transaction.settings;
  }

  Link primary() {
    return settings.writes() == Writes.NEW ? newLink : oldLink;
  }

  Link secondary() {
    return newLink;
  }

  boolean isNewPrimary() {
    return settings.writes() == Writes.NEW;
  }

  boolean writesToBoth() {
    return settings.writes() == Writes.BOTH;
  }

  List<SessionSetting> session() {
    return session;
  }

  boolean hasUsableSession() {
    return !certainty.isOutdatedOn(primary());
  }

  /** Keeps all further reads on the primary, whose session may have unknown state. */
  void pin() {
    certainty.pin(primary());
  }

  /** The primary's connection, in the state that the application expects. */
  Connection primaryConnection() throws SQLException {
    if (!hasUsableSession()) {
      throw SqlErrors.of(
          "08003",
          "writes have moved to the other database, where the settings of this session cannot be reproduced; open a new connection");
    }
    Link link = primary();
    Connection connection = link.connection();
    link.catchUp(connection, session, autoCommit);
    link.markInTransaction(transaction != null);
    return connection;
  }

  /** The secondary's connection in that state, or null if it is unavailable. */
  @Nullable Connection secondaryConnection() throws SQLException {
    Connection connection = newLink.tryConnection();
    if (connection != null) {
      newLink.catchUp(connection, session, autoCommit);
      newLink.markInTransaction(transaction != null);
    }
    return connection;
  }

  /** Draws whether the secondary answers a read. A transaction draws once, if it is read-only. */
  boolean drawsSecondaryRead() {
    if (transaction != null && transaction.hasReadNew) {
      return transaction.readsNew;
    }
    return !isNewPrimary()
        && !rollout.isDiverged()
        && (transaction == null ? settings.drawsNewRead() : transaction.readsNew)
        && certainty.isKnown(oldLink);
  }

  /** Draws whether a read is shadowed. A shadow cannot see the writes of an open transaction. */
  boolean drawsShadow() {
    return settings.drawsShadow()
        && !isNewPrimary()
        && (transaction == null || !transaction.hasWritten)
        && certainty.isKnown(oldLink);
  }

  void secondaryAnswered() {
    if (transaction != null) {
      transaction.hasReadNew = true;
    }
  }

  /**
   * Moves the rest of the transaction to the primary.
   *
   * @throws SQLException 40001 if the transaction relies on a snapshot of the secondary
   */
  void leaveSecondary() throws SQLException {
    if (transaction != null && transaction.readsNew) {
      if (transaction.hasReadNew && repeatableReads) {
        throw SqlErrors.of(
            "40001",
            "this read-only transaction has read from the new database and cannot continue there;"
                + " roll it back and run it again");
      }
      transaction.readsNew = false;
    }
  }

  /** Notes that the primary runs a statement that is not a read. */
  void beginWrite(SqlTraits statement) throws SQLException {
    leaveSecondary();
    certainty.ran(statement);
    // A rollback to a savepoint may undo a recorded setting.
    if (statement.pins()
        || (transaction != null
            && transaction.hasChangedSession
            && statement.redacted().toUpperCase(Locale.ROOT).contains("ROLLBACK"))) {
      pin();
    }
    if (transaction != null) {
      transaction.hasWritten = true;
      if (writesToBoth()) {
        noteHiddenCommit(transaction, statement);
      }
    }
  }

  private void noteHiddenCommit(Transaction open, SqlTraits statement) throws SQLException {
    HiddenCommit commit = statement.hiddenCommit();
    boolean hasWrites = open.hasSecondWrites || open.missedSql != null;
    if (commit == HiddenCommit.IN_SCRIPT) {
      if (open.hasFailed) {
        missed(statement, "a script commits a transaction that has failed");
      }
      open.committingSql = statement.redacted();
    } else if (commit != HiddenCommit.NEVER
        && (hasWrites || !statement.boundary().begins())
        && primaryConnection().getMetaData().dataDefinitionCausesTransactionCommit()) {
      open.committingSql = statement.redacted();
    }
  }

  /** Follows what a statement that has run on both databases has done to the transaction. */
  void endWrite(SqlTraits statement) {
    boolean implicit = mySql && !isNewPrimary() && statement.hiddenCommit() == HiddenCommit.AS_DDL;
    if (implicit || (statement.boundary().ends() && !statement.boundary().begins())) {
      ended(implicit || statement.boundary().commits());
    }
  }

  /** Begins the transaction that AND CHAIN has opened on the primary. */
  void chain() {
    transaction = new Transaction(settings);
    if (autoCommit) {
      writeSecond(
          SqlTraits.write("BEGIN"),
          secondary -> {
            try (Statement statement = secondary.createStatement()) {
              statement.execute("BEGIN");
            }
            return null;
          });
    }
  }

  /** Notes that a statement failed on the primary. */
  void primaryFailed(SQLException failure, SqlTraits statement) {
    if (transaction != null) {
      transaction.hasFailed = true;
      if (transaction.hasSecondWrites && Link.stateOf(failure).startsWith("40")) {
        missed(statement, "the old database rolled back a part of a transaction");
      }
    }
  }

  /** Repeats on the secondary what has succeeded on the primary, if writes go to both. */
  void writeSecond(SqlTraits statement, SecondWrite write) {
    if (!writesToBoth() || (transaction != null && transaction.missedSql != null)) {
      return;
    }
    String difference;
    try {
      Connection connection = secondaryConnection();
      difference = connection == null ? "the new database is unavailable" : write.run(connection);
    } catch (SQLException | RuntimeException e) {
      difference = newLink.failed(e, statement);
    }
    if (difference != null) {
      missed(statement, difference);
      return;
    }
    rollout.report().count(Report.Counter.SECOND_WRITES);
    if (transaction != null) {
      transaction.hasSecondWrites = true;
    }
  }

  /** Releases the secondary's transaction. The databases diverge if the primary commits. */
  void missed(SqlTraits statement, String detail) {
    if (transaction == null) {
      rollout.diverge(statement.redacted(), detail);
    } else if (transaction.missedSql == null) {
      transaction.missedSql = statement.redacted();
      transaction.missedDetail = detail;
      newLink.abandon();
    }
  }

  /** Records a setting that the primary has accepted. A rollback may undo one made in SQL. */
  void changeSession(SessionSetting setting, boolean inSql) {
    session = setting.appendTo(session);
    if (session.size() > MAX_SESSION_SETTINGS) {
      session = List.copyOf(session.subList(1, session.size()));
      pin();
    }
    primary().markApplied(session);
    if (inSql && transaction != null) {
      transaction.hasChangedSession = true;
    }
  }

  void setReadOnly(boolean readOnly) {
    this.readOnly = readOnly;
  }

  void setIsolation(int level) {
    repeatableReads = level > Connection.TRANSACTION_READ_COMMITTED;
  }

  void setAutoCommit(boolean wanted) throws SQLException {
    if (wanted && !autoCommit && transaction != null) {
      end(true, () -> primaryConnection().commit());
    }
    autoCommit = wanted;
    primaryConnection();
  }

  /** Runs {@code setSavepoint}, {@code releaseSavepoint} or the rollback to a savepoint. */
  @Nullable Object savepoint(Call call) throws SQLException {
    beginStatement(false);
    beginWrite(SqlTraits.write(call.name()));
    Object result = call.on(primaryConnection());
    if (transaction != null) {
      Map<Savepoint, Savepoint> seconds = transaction.secondSavepoints;
      writeSecond(
          SqlTraits.write(call.name()),
          secondary -> {
            if (result instanceof Savepoint created) {
              seconds.put(created, (Savepoint) call.on(secondary));
            } else {
              Savepoint own = call.argument(0, Savepoint.class);
              boolean released = call.name().equals("releaseSavepoint");
              call.with(0, released ? seconds.remove(own) : seconds.get(own)).on(secondary);
            }
            return null;
          });
    }
    return result;
  }

  /** The commit or rollback on the primary. */
  interface Ending {
    void run() throws SQLException;
  }

  /** Ends the transaction on the primary, and then in the same way on the secondary. */
  void end(boolean commit, Ending onPrimary) throws SQLException {
    Transaction ending = transaction;
    if (ending == null) {
      onPrimary.run();
      return;
    }
    boolean affectsSecondary = ending.hasSecondWrites || ending.missedSql != null;
    boolean committed = false;
    try {
      boolean commits = commit && !(ending.hasFailed && isAborted());
      onPrimary.run();
      committed = commits;
    } catch (SQLException e) {
      if (commit && affectsSecondary && Link.stateOf(e).startsWith("08")) {
        rollout.diverge("COMMIT", "the outcome on the old database is unknown");
      }
      throw e;
    } finally {
      ended(committed);
    }
  }

  /** Forgets the transaction that the primary has ended, and ends that of the secondary. */
  private void ended(boolean committed) {
    Transaction ending = transaction;
    if (ending == null) {
      return;
    }
    transaction = null;
    primary().markInTransaction(false);
    if (ending.hasChangedSession && !committed) {
      pin();
    }
    if (!committed) {
      reportHiddenCommit(ending);
    }
    if (committed && ending.missedSql != null) {
      rollout.diverge(ending.missedSql, ending.missedDetail);
    }
    try {
      newLink.finish(committed);
    } catch (SQLException | RuntimeException e) {
      String detail = newLink.failed(e, SqlTraits.write("COMMIT"));
      newLink.close();
      if (committed && ending.hasSecondWrites) {
        rollout.diverge("COMMIT", detail);
      }
    }
  }

  private void reportHiddenCommit(Transaction rolledBack) {
    if (rolledBack.committingSql != null) {
      rollout.diverge(
          rolledBack.committingSql,
          "the old database may have committed a part of a transaction that was rolled back");
    }
  }

  /** PostgreSQL turns the commit of a failed transaction into a rollback, without an error. */
  private boolean isAborted() {
    try (Statement probe = primaryConnection().createStatement()) {
      probe.execute("SELECT 1");
      return false;
    } catch (SQLException e) {
      return "25P02".equals(e.getSQLState());
    }
  }

  /** Aborts both connections. Any thread may call it. */
  void abort(Call abort) throws SQLException {
    Connection oldConnection = oldLink.current();
    Connection newConnection = newLink.current();
    try {
      if (oldConnection != null) {
        abort.on(oldConnection);
      }
    } finally {
      if (newConnection != null) {
        abort.on(newConnection);
      }
    }
  }

  void close() {
    if (transaction != null) {
      reportHiddenCommit(transaction);
    }
    oldLink.close();
    newLink.close();
    rollout.release();
  }
}
