package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Notice;
import io.phenixdb.executor.operator.SessionView;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.session.transaction.Cursors;
import io.phenixdb.planner.cache.literal.LiteralTemplate;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.NamedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The session and statement services that routines use. Confined to the statement's thread. */
public interface RoutineHost {
  /** The transaction that statements run in now. */
  Transaction transaction();

  /** What planning depends on now. */
  PlanningContext planning();

  /** Changes whenever {@link #planning} may, unless the view or the catalog changes instead. */
  long planningVersion();

  /** The session as statements see it now. A change of the role or of a setting replaces it. */
  SessionView view();

  /** The values of a template in the layouts of its parameters; null if one does not fit. */
  @Nullable Object @Nullable [] literals(LiteralTemplate template, List<DataType> types);

  /** A context to run a plan in. */
  ExecutionContext execution(@Nullable Object[] parameters);

  /** Runs a command or an EXPLAIN. */
  Outcome run(PlannedStatement statement, @Nullable Object[] parameters);

  /** The columns of what {@link #run} gives. */
  List<PlannedStatement.ResultColumn> columns(PlannedStatement statement);

  /** The rules of tables for rows that no plan has computed. */
  RowRules rowRules();

  /** Whether {@code session_replication_role} is {@code replica}. */
  boolean isReplica();

  /** An error as a handler sees it: without values that the role may not read. */
  DatabaseException reported(DatabaseException error);

  /** Tells the client something. */
  void notice(Notice notice);

  /** Gives what undoes all that happens from now on. */
  Runnable savepoint();

  /** The same for a statement that may run again, and keeps its locks for that. */
  Runnable beforeAttempt();

  /**
   * Does something with other privileges and settings.
   *
   * @param user null to keep the current one
   */
  <T> T as(@Nullable String user, Map<String, String> settings, Supplier<T> work);

  /**
   * Ends the transaction and begins another; 2D000 unless the statement is a transaction of its
   * own.
   */
  void endTransaction(boolean commit);

  /**
   * Keeps a trigger until the commit, or until SET CONSTRAINTS makes it immediate.
   *
   * @param written the position of the transaction behind the trigger's row
   */
  void defer(TriggerCall call, int written);

  /** The statement that PREPARE has named; 26000 if there is none. */
  NamedStatement namedStatement(String name);

  /** The cursors of the session. */
  Cursors cursors();

  /**
   * Gives the session a cursor over a copy of some rows, until the transaction ends or is rolled
   * back.
   */
  void openCursor(String name, List<PlannedStatement.ResultColumn> columns, BatchCursor rows);
}
