package io.phenixdb.executor.connection;

import io.phenixdb.executor.connection.learning.TracedPlan;
import io.phenixdb.executor.monitor.metrics.StatementKind;
import io.phenixdb.executor.monitor.workload.PlanLearning;
import io.phenixdb.executor.monitor.workload.StatementTracker;
import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.session.CommandRunner;
import io.phenixdb.planner.cache.parameter.ParameterCasts;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.FileReads;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A statement that was planned and compiled against one version of the catalog. Immutable but for
 * its confirmation.
 *
 * @param casts the types of parameters that do not have the inferred ones
 * @param catalog the catalog that it was planned against
 * @param user in whose name it was planned
 * @param schema the schema that unqualified names were looked up in
 * @param body what runs
 * @param columns columns of the rows that it returns, empty for none
 * @param literals values of the plan's parameters that the text holds, one each; empty when the
 *     parameters are the statement's own
 * @param arguments computes the plan's parameters for an EXECUTE; else null
 * @param confirmation when the plan was last known to be the planner's choice
 * @param tracker where its executions are counted
 * @param corrections of estimates, with which it was planned
 */
record PreparedPlan(
    String sql,
    GeneratedKeys generatedKeys,
    ParameterCasts casts,
    Catalog catalog,
    String user,
    String schema,
    PlannedStatement planned,
    Body body,
    List<ResultColumn> columns,
    List<Object> literals,
    @Nullable ComputedArguments arguments,
    Confirmation confirmation,
    StatementTracker tracker,
    Corrections corrections) {

  /**
   * When the planner was last asked whether it would still choose this plan: a table that has grown
   * asks for another one. Confined to the session.
   */
  static final class Confirmation {
    private static final long VALID_NANOS = 1_000_000_000L;
    private long nanos = System.nanoTime();
    private Epoch epoch;
    private long learned;

    Confirmation(Epoch epoch) {
      this.epoch = epoch;
      this.learned = epoch.learning.version();
    }

    boolean recent() {
      return epoch.lasts()
          && learned == epoch.learning.version()
          && System.nanoTime() - nanos < VALID_NANOS;
    }

    void renew(Epoch current) {
      epoch = current;
      learned = current.learning.version();
      nanos = System.nanoTime();
    }
  }

  /**
   * A time in which the session's settings for planning and the Java functions stay the same.
   * Confined to the session.
   */
  static final class Epoch {
    private final PlanLearning learning;
    private final RegisteredFunctions functions;
    private final long functionsVersion;
    private boolean ended;

    Epoch(SessionServices services) {
      this.learning = services.learning();
      this.functions = services.planner().functions();
      this.functionsVersion = functions.version();
    }

    boolean lasts() {
      return !ended && functionsVersion == functions.version();
    }

    void end() {
      ended = true;
    }
  }

  /** The runnable form of a statement. */
  sealed interface Body {}

  /**
   * A query.
   *
   * @param effective whether it changes something, so that it runs even if its rows are not fetched
   * @param files whether it reads files
   * @param routines whether it calls interpreted functions
   * @param writing whether one of those may write
   * @param traced what runs in its place for a session that teaches graphs; else null
   */
  record QueryBody(
      CompiledPlan plan,
      boolean effective,
      boolean files,
      boolean routines,
      boolean writing,
      @Nullable TracedPlan traced)
      implements Body {
    QueryBody(CompiledPlan plan, @Nullable TracedPlan traced) {
      this(plan, Effects.callsRoutine(plan.plan(), function -> true), traced);
    }

    private QueryBody(CompiledPlan plan, boolean routines, @Nullable TracedPlan traced) {
      this(
          plan,
          routines || Effects.of(plan.plan()),
          FileReads.in(plan.plan()),
          routines,
          routines && Effects.callsRoutine(plan.plan(), FunctionDefinition::isVolatile),
          traced);
    }
  }

  /**
   * An INSERT, UPDATE, DELETE or MERGE.
   *
   * @param brief whether it takes turns with other writers ({@link WriterTurns})
   * @param files whether it reads files
   */
  record ModificationBody(
      CompiledModification modification, boolean brief, boolean files, boolean routines)
      implements Body {
    ModificationBody(CompiledModification modification) {
      this(
          modification,
          WriterTurns.brief(modification.plan()),
          FileReads.in(modification.plan()),
          Effects.callsRoutine(modification.plan(), function -> true));
    }
  }

  /** An EXPLAIN; it writes when it analyzes a modification. */
  record ExplainBody(PlannedStatement.Explain statement) implements Body {}

  /** Anything else. */
  record CommandBody(Command command, CommandRunner.Placement placement) implements Body {}

  /**
   * Whether the plan may run under a catalog. A transaction that has changed the catalog itself has
   * versions that say nothing: there the very same object is needed.
   */
  @SuppressWarnings("ReferenceEquality")
  boolean fits(Catalog current, String currentUser, String currentSchema) {
    boolean sameCatalog =
        catalog == current || (catalog.version() >= 0 && catalog.version() == current.version());
    return sameCatalog
        && !readsFiles()
        && schema.equals(currentSchema)
        && user.equals(currentUser)
        && (confirmation.recent() || isTransactionBoundary());
  }

  /**
   * The plans of BEGIN, COMMIT, ROLLBACK and savepoints depend on no statistics, so they do not
   * age.
   */
  private boolean isTransactionBoundary() {
    return body instanceof CommandBody command && boundsTransaction(command.command());
  }

  /** Whether it reads files, whose columns are looked at before each run. */
  boolean readsFiles() {
    return switch (body) {
      case QueryBody query -> query.files();
      case ModificationBody modification -> modification.files();
      case ExplainBody ignored -> false;
      case CommandBody ignored -> false;
    };
  }

  /** Whether the plan may run again: DDL carries ids of objects that are made only once. */
  boolean reusable() {
    return !(body instanceof CommandBody command)
        || boundsTransaction(command.command())
        || command.command() instanceof Command.TeachEdges
        || isPlainCall(command.command())
        || isSetting(command.command());
  }

  /** A CALL plans only its arguments. The procedure's statements are planned as they run. */
  private static boolean isPlainCall(Command command) {
    return command instanceof Command.RunProcedure call
        && !(call.arguments() instanceof PlannedStatement.Query query
            && (Effects.readsTables(query.plan()) || FileReads.in(query.plan())));
  }

  private static boolean isSetting(Command command) {
    Command change = command instanceof Command.SetLocal local ? local.change() : command;
    return change instanceof Command.SetOption || change instanceof Command.SetRole;
  }

  private static boolean boundsTransaction(Command command) {
    return command instanceof Command.Begin
        || command instanceof Command.Commit
        || command instanceof Command.Rollback
        || command instanceof Command.Savepoint
        || command instanceof Command.ReleaseSavepoint
        || command instanceof Command.RollbackToSavepoint;
  }

  /** Whether it must run with the right to write. */
  boolean writes() {
    return switch (body) {
      case QueryBody ignored -> false;
      case ModificationBody ignored -> true;
      case ExplainBody explain ->
          explain.statement().analyze()
              && !(explain.statement().statement() instanceof PlannedStatement.Query);
      case CommandBody command -> command.placement() == CommandRunner.Placement.WRITING;
    };
  }

  /** Whether it writes, or runs a routine that writes if the transaction lets it. */
  boolean mayWrite() {
    return writes()
        || (arguments != null && arguments.query().writing())
        || switch (body) {
          case QueryBody query -> query.writing();
          case ExplainBody explain ->
              explain.statement().analyze()
                  && explain.statement().statement() instanceof PlannedStatement.Query query
                  && Effects.callsRoutine(query.plan(), FunctionDefinition::isVolatile);
          default ->
              planned instanceof Command.RunProcedure
                  || planned instanceof Command.SetConstraints
                  || planned instanceof Command.LockTables;
        };
  }

  /** Whether its plans may call interpreted functions. */
  boolean callsRoutine() {
    return (arguments != null && arguments.query().routines())
        || switch (body) {
          case QueryBody query -> query.routines();
          case ModificationBody modification -> modification.routines();
          case ExplainBody _, CommandBody _ -> !catalog.functions().isEmpty();
        };
  }

  /** Whether it counts as a query, the first of which fixes the snapshot of a transaction. */
  boolean needsSnapshot() {
    return !(planned instanceof Command.LockTables
        || planned instanceof Command.SetConstraints
        || planned instanceof Command.Listen
        || planned instanceof Command.Unlisten
        || planned instanceof Command.Notify);
  }

  /** Under which kind its time is counted. */
  StatementKind kind() {
    return switch (body) {
      case QueryBody ignored -> StatementKind.QUERY;
      case ModificationBody ignored -> StatementKind.MODIFICATION;
      case ExplainBody ignored -> StatementKind.OTHER;
      case CommandBody command -> kind(command.command());
    };
  }

  private static StatementKind kind(Command command) {
    return switch (command) {
      case Command.ChangeCatalog ignored -> StatementKind.DEFINITION;
      case Command.ChangeAndFill ignored -> StatementKind.DEFINITION;
      case Command.CreateTableAs ignored -> StatementKind.DEFINITION;
      case Command.Stages ignored -> StatementKind.DEFINITION;
      case Command.CreateDatabase _, Command.DropDatabase _ -> StatementKind.DEFINITION;
      case Command.InSteps _, Command.CopyRows _ -> StatementKind.DEFINITION;
      case Command.RefreshView ignored -> StatementKind.MODIFICATION;
      case Command.RefreshContinuous ignored -> StatementKind.MODIFICATION;
      case Command.SetFinalBefore ignored -> StatementKind.DEFINITION;
      case Command.TeachEdges _ -> StatementKind.MODIFICATION;
      case Command.Truncate ignored -> StatementKind.MODIFICATION;
      case Command.RestartSequence ignored -> StatementKind.DEFINITION;
      case Command.CopyFrom ignored -> StatementKind.MODIFICATION;
      case Command.CopyTo ignored -> StatementKind.QUERY;
      case Command.Begin ignored -> StatementKind.TRANSACTION;
      case Command.Commit ignored -> StatementKind.TRANSACTION;
      case Command.Rollback _, Command.TwoPhase _ -> StatementKind.TRANSACTION;
      case Command.LockTables ignored -> StatementKind.TRANSACTION;
      case Command.Discard ignored -> StatementKind.OTHER;
      case Command.Savepoint ignored -> StatementKind.TRANSACTION;
      case Command.ReleaseSavepoint ignored -> StatementKind.TRANSACTION;
      case Command.RollbackToSavepoint ignored -> StatementKind.TRANSACTION;
      case Command.SetTransaction _, Command.SetSnapshot _ -> StatementKind.TRANSACTION;
      case Command.SetLocal ignored -> StatementKind.OTHER;
      case Command.Listen ignored -> StatementKind.OTHER;
      case Command.Unlisten ignored -> StatementKind.OTHER;
      case Command.Notify ignored -> StatementKind.OTHER;
      case Command.PrepareNamed ignored -> StatementKind.OTHER;
      case Command.ExecuteNamed ignored -> StatementKind.OTHER;
      case Command.DeallocateNamed ignored -> StatementKind.OTHER;
      case Command.SetOption ignored -> StatementKind.OTHER;
      case Command.AlterSystem ignored -> StatementKind.OTHER;
      case Command.ShowOption ignored -> StatementKind.OTHER;
      case Command.SetSchema ignored -> StatementKind.OTHER;
      case Command.SetRole ignored -> StatementKind.OTHER;
      case Command.SetTier _, Command.Cluster _ -> StatementKind.OTHER;
      case Command.CreateToken _, Command.RevokeToken _ -> StatementKind.DEFINITION;
      case Command.Checkpoint ignored -> StatementKind.OTHER;
      case Command.RotateEncryptionKey ignored -> StatementKind.OTHER;
      case Command.ChangeNodes _, Command.ChangeShards _, Command.PlaceShards _ ->
          StatementKind.OTHER;
      case Command.CheckDatabase ignored -> StatementKind.OTHER;
      case Command.BackupDatabase ignored -> StatementKind.OTHER;
      case Command.VerifyBackup ignored -> StatementKind.OTHER;
      case Command.RestoreDatabase ignored -> StatementKind.OTHER;
      case Command.Analyze _, Command.Erase _ -> StatementKind.OTHER;
      case Command.AnalyzeCompression ignored -> StatementKind.OTHER;
      case Command.RunProcedure ignored -> StatementKind.OTHER;
      case Command.SetConstraints ignored -> StatementKind.TRANSACTION;
    };
  }

  /** Types of the parameters that a run takes values for. */
  List<DataType> parameters() {
    if (arguments != null) {
      return arguments.parameters();
    }
    return literals.isEmpty() ? planned.parameters() : List.of();
  }

  /** The plan of a template for a text that has these literals. */
  PreparedPlan withLiterals(String text, List<Object> values) {
    return new PreparedPlan(
        text,
        generatedKeys,
        casts,
        catalog,
        user,
        schema,
        planned,
        body,
        columns,
        values,
        arguments,
        confirmation,
        tracker,
        corrections);
  }

  /** The parameters' values of a run, none yet. */
  @Nullable Object[] newParameters() {
    return new @Nullable Object[planned.parameters().size()];
  }
}
