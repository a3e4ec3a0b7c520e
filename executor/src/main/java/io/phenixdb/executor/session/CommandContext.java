package io.phenixdb.executor.session;

import io.phenixdb.executor.expression.SessionChannels;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.executor.value.codec.DefinitionConstants;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.statement.definition.ConstantTexts;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A running command's access to its session. Confined to the session's thread. */
public interface CommandContext {

  /** What PREPARE has named. */
  NamedStatements namedStatements();

  /**
   * The source of the rows of COPY FROM STDIN, or null when they follow in the statement's text.
   */
  @Nullable CopySource copySource();

  /** The session itself. */
  Session session();

  /** The engine behind the database. */
  StorageEngine engine();

  /** All databases of the server. */
  Databases databases();

  /** The name of the session's database. */
  String databaseName();

  /** Prepares the session's transaction, or ends a prepared one. */
  Outcome twoPhase(Command.TwoPhase step);

  /** Has a step taken when the transaction has committed. */
  void afterCommit(Runnable step);

  /**
   * Locks the roles that some changes alter or use until the transaction ends.
   *
   * @return the changes that must precede them, as {@link Databases#lockRoles} says
   */
  List<CatalogChange> lockRoles(List<CatalogChange> changes);

  /** What is set for all sessions. */
  SystemSettings systemSettings();

  /** The transaction of a command whose placement is not OUTSIDE. */
  Transaction transaction();

  /** How the command tells its progress and is asked to stop. */
  StatementActivity activity();

  /** Tells the client, as a notice, why IF [NOT] EXISTS has found nothing to do. */
  void skipped(String reason);

  /** Plans a statement under the transaction's catalog as it is now. */
  default PlannedStatement plan(Substatement part) {
    return plan(part, session -> session);
  }

  /** The same for a statement whose rows come from the user, as those of COPY do. */
  PlannedStatement planAsWritten(Substatement part);

  /** The same in a context that is derived from the session's. */
  PlannedStatement plan(Substatement part, UnaryOperator<PlanningContext> scope);

  /**
   * The same for what the database does for itself: neither privileges nor row policies limit it.
   */
  default PlannedStatement planUnlimited(Substatement part) {
    return plan(part, PlanningContext::unrestricted);
  }

  /** What a statement would be planned with if the user sent it now. */
  PlanningContext planning();

  /** The planner of the database. */
  StatementPlanner planner();

  /** Reads the literals of definitions with the settings of the session. */
  default ConstantTexts constants() {
    return new DefinitionConstants(() -> execution(new @Nullable Object[0], null).datetimeInput());
  }

  /** Notes that the session has created the database's first role, and keeps the rights it had. */
  void createdFirstRole();

  /** Changes the catalog of another database once the transaction has committed. */
  void changeAfterCommit(String database, List<CatalogChange> changes);

  /**
   * A context to run a plan in.
   *
   * @param parameters in layout form
   * @param profile where operators count, or null
   */
  ExecutionContext execution(@Nullable Object[] parameters, @Nullable QueryProfile profile);

  /** Opens an explicit transaction; 25001 when one is open that cannot take these properties. */
  Outcome begin(@Nullable IsolationLevel isolation, @Nullable Boolean readOnly);

  /**
   * Changes the current transaction or, with {@code session}, those to come; null for what stays.
   */
  void setTransaction(
      @Nullable IsolationLevel isolation, @Nullable Boolean readOnly, boolean session);

  /** Runs SET TRANSACTION SNAPSHOT. */
  void importSnapshot(String id);

  /**
   * Has a step taken after the commit, before the statement ends. Within a longer transaction it is
   * left out.
   */
  void afterOwnCommit(Runnable step);

  /** Runs CALL or DO. */
  Outcome runProcedure(Command.RunProcedure call, @Nullable Object[] parameters);

  /** Runs SET CONSTRAINTS: checks and fires what is not deferred any more. */
  void setConstraints(Command.SetConstraints set);

  /** The channels as the session uses them. */
  SessionChannels channels();

  /**
   * Changes a setting or the role as part of the transaction.
   *
   * @param value null for the default
   * @param local whether the change ends with the transaction
   */
  void setOption(String name, @Nullable String value, boolean local);

  /** Makes one schema the search path, as part of the transaction. */
  void setSchema(String schema, boolean local);

  /** Releases the advisory locks of the session. */
  void releaseLocks();

  /** Closes all cursors of the session. */
  void closeCursors();

  /** Resets all settings to their defaults. */
  void resetAll();

  /** Drops the session's temporary tables and views; no transaction may be open. */
  void dropTemporaryTables();

  /** Forgets what {@code currval} and {@code lastval} give. */
  void forgetSequenceValues();

  /** Ends the transaction, which has some modes, and returns those of the chained one. */
  Command.Begin endAndChain(Command.Begin modes, Runnable end);

  /** The replication slots of the database. */
  ReplicationSlots slots();
}
