package io.phenixdb.executor.command;

import io.phenixdb.executor.command.statistics.SampledStatistics;
import io.phenixdb.executor.file.copy.FileExport;
import io.phenixdb.executor.file.copy.FileImport;
import io.phenixdb.executor.file.mirror.TierMirrors;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.SystemTables;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.CommandRunner;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs every {@link Command}. Thread-safe: all state is in the context. */
public final class Commands implements CommandRunner {
  private final DefinitionCommands definitions;
  private final TransactionCommands transactions = new TransactionCommands();
  private final SettingCommands settings = new SettingCommands();
  private final MaintenanceCommands maintenance;
  private final BackupCommands backups = new BackupCommands();
  private final TokenCommands tokens;
  private final EdgeCommands edges;
  private final Explanations explanations;
  private final FileImport imports;
  private final FileExport exports;

  /**
   * Commands that run their plans with a runner; ANALYZE renews the statistics, CHECKPOINT the
   * mirrors.
   */
  public Commands(
      PlanRunner runner, SampledStatistics statistics, TierMirrors mirrors, SystemTables counters) {
    this.definitions = new DefinitionCommands(runner, mirrors);
    this.maintenance = new MaintenanceCommands(runner, statistics, mirrors, counters);
    this.edges = new EdgeCommands(runner);
    this.tokens = new TokenCommands(runner);
    this.explanations = new Explanations(runner);
    this.imports = new FileImport(runner);
    this.exports = new FileExport(runner);
  }

  @Override
  public List<ResultColumn> columns(PlannedStatement statement) {
    return switch (statement) {
      case PlannedStatement.Explain explain -> Explanations.columns(explain);
      case Command.ShowOption show -> SettingCommands.columns(show);
      case Command.CheckDatabase ignored -> MaintenanceCommands.CHECK_COLUMNS;
      case Command.AnalyzeCompression ignored -> CompressionRows.COLUMNS;
      case Command.CreateToken ignored -> TokenCommands.COLUMNS;
      case Command.RunProcedure call -> call.columns();
      default -> List.of();
    };
  }

  @Override
  public Placement placement(Command command) {
    return switch (command) {
      case Command.ChangeCatalog ignored -> Placement.WRITING;
      case Command.ChangeAndFill ignored -> Placement.WRITING;
      case Command.CreateTableAs ignored -> Placement.WRITING;
      case Command.Stages ignored -> Placement.WRITING;
      case Command.CreateDatabase _, Command.DropDatabase _ -> Placement.OUTSIDE;
      case Command.InSteps _, Command.CopyRows _ -> Placement.WRITING;
      case Command.RefreshView ignored -> Placement.WRITING;
      case Command.RefreshContinuous ignored -> Placement.WRITING;
      case Command.SetFinalBefore ignored -> Placement.WRITING;
      case Command.TeachEdges _ -> Placement.WRITING;
      case Command.Truncate ignored -> Placement.WRITING;
      case Command.RestartSequence ignored -> Placement.WRITING;
      case Command.CreateToken _, Command.RevokeToken _ -> Placement.WRITING;
      case Command.CopyFrom ignored -> Placement.WRITING;
      case Command.CopyTo ignored -> Placement.READING;
      case Command.SetTier ignored -> Placement.READING;
      case Command.RunProcedure ignored -> Placement.READING;
      case Command.SetConstraints ignored -> Placement.READING;
      case Command.Begin ignored -> Placement.OUTSIDE;
      case Command.Commit ignored -> Placement.OUTSIDE;
      case Command.Rollback _, Command.TwoPhase _ -> Placement.OUTSIDE;
      case Command.LockTables lock ->
          lock.mode().isIntention() ? Placement.READING : Placement.WRITING;
      case Command.Discard ignored -> Placement.OUTSIDE;
      case Command.Savepoint ignored -> Placement.OUTSIDE;
      case Command.ReleaseSavepoint ignored -> Placement.OUTSIDE;
      case Command.RollbackToSavepoint ignored -> Placement.OUTSIDE;
      case Command.PrepareNamed ignored -> Placement.OUTSIDE;
      case Command.ExecuteNamed ignored -> Placement.OUTSIDE;
      case Command.DeallocateNamed ignored -> Placement.OUTSIDE;
      case Command.SetOption ignored -> Placement.OUTSIDE;
      case Command.AlterSystem ignored -> Placement.OUTSIDE;
      case Command.ShowOption ignored -> Placement.OUTSIDE;
      case Command.SetSchema ignored -> Placement.OUTSIDE;
      case Command.SetRole ignored -> Placement.OUTSIDE;
      case Command.SetLocal ignored -> Placement.OUTSIDE;
      case Command.Listen ignored -> Placement.READING;
      case Command.Unlisten ignored -> Placement.READING;
      case Command.Notify ignored -> Placement.READING;
      case Command.SetTransaction _, Command.SetSnapshot _ -> Placement.OUTSIDE;
      case Command.Checkpoint ignored -> Placement.OUTSIDE;
      case Command.CheckDatabase ignored -> Placement.OUTSIDE;
      case Command.RotateEncryptionKey ignored -> Placement.OUTSIDE;
      case Command.ChangeNodes _, Command.ChangeShards _, Command.PlaceShards _ ->
          Placement.OUTSIDE;
      case Command.BackupDatabase ignored -> Placement.OUTSIDE;
      case Command.VerifyBackup ignored -> Placement.OUTSIDE;
      case Command.RestoreDatabase ignored -> Placement.OUTSIDE;
      case Command.Analyze _, Command.Erase _ -> Placement.OUTSIDE;
      case Command.Cluster ignored -> Placement.OUTSIDE;
      case Command.AnalyzeCompression ignored -> Placement.OUTSIDE;
    };
  }

  /** Without side effects, a command may only read; the commands of a procedure pass here again. */
  private static void requireAllowed(Command command, CommandContext context) {
    boolean reads =
        command instanceof Command.ShowOption
            || command instanceof Command.CheckDatabase
            || command instanceof Command.AnalyzeCompression
            || command instanceof Command.TeachEdges
            || command instanceof Command.RunProcedure;
    if (!reads && context.session().option(SettingDefinition.ENABLE_SIDE_EFFECTS).equals("off")) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: with enable_side_effects = off this session may not run "
              + StatementTag.of(command));
    }
  }

  @Override
  public Outcome run(Command command, @Nullable Object[] parameters, CommandContext context) {
    requireAllowed(command, context);
    return switch (command) {
      case Command.ChangeCatalog _, Command.ChangeAndFill _, Command.Stages _ ->
          definitions.define(command, context, stage -> run(stage, parameters, context));
      case Command.CopyRows copy -> definitions.copyRows(copy, context);
      case Command.CreateTableAs create -> definitions.createTableAs(create, parameters, context);
      case Command.InSteps all -> {
        List<String> warnings = new ArrayList<>();
        for (Command step : all.steps().apply(definitions.texts(all.values(), context))) {
          warnings.addAll(run(step, parameters, context).warnings());
        }
        yield new Outcome(Outcome.DONE.updateCount(), List.of(), warnings);
      }

      case Command.CreateDatabase create -> DatabaseCommands.create(create, context);
      case Command.DropDatabase drop -> DatabaseCommands.drop(drop, context);
      case Command.RefreshView refresh -> definitions.refresh(refresh, context);
      case Command.RefreshContinuous refresh -> definitions.refresh(refresh, parameters, context);
      case Command.SetFinalBefore set -> {
        definitions.setFinalBefore(set, context);
        yield Outcome.DONE;
      }
      case Command.TeachEdges teach -> edges.run(teach, parameters, context);
      case Command.Truncate truncate -> definitions.truncate(truncate, context);
      case Command.RestartSequence restart -> definitions.restart(restart, context);
      case Command.Begin begin -> TransactionCommands.begin(begin, context);
      case Command.Commit commit -> transactions.commit(commit, context);
      case Command.Rollback rollback -> transactions.rollback(rollback, context);
      case Command.TwoPhase step -> context.twoPhase(step);
      case Command.LockTables lock -> transactions.lock(lock, context);
      case Command.Discard discard -> settings.discard(discard, context);
      case Command.Savepoint savepoint -> transactions.savepoint(savepoint, context);
      case Command.ReleaseSavepoint savepoint -> transactions.release(savepoint, context);
      case Command.RollbackToSavepoint savepoint -> transactions.rollbackTo(savepoint, context);
      case Command.PrepareNamed prepare -> {
        context
            .namedStatements()
            .add(
                prepare.name(),
                prepare.statement(),
                Instant.ofEpochMilli(context.activity().startedMillis()));
        yield Outcome.DONE;
      }
      case Command.ExecuteNamed execute ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED, "EXECUTE is a statement of its own, no part of one");
      case Command.DeallocateNamed deallocate -> {
        context.namedStatements().remove(deallocate.name());
        yield Outcome.DONE;
      }
      case Command.SetOption _, Command.SetSchema _, Command.SetRole _ ->
          SettingCommands.change(command, false, context);
      case Command.AlterSystem alter -> settings.alterSystem(alter, context);
      case Command.ShowOption option -> settings.show(option, context);

      case Command.SetLocal set -> settings.local(set, context);
      case Command.Listen listen -> {
        context.channels().listen(listen.channel());
        yield Outcome.DONE;
      }
      case Command.Unlisten unlisten -> {
        context.channels().unlisten(unlisten.channel());
        yield Outcome.DONE;
      }
      case Command.Notify notify -> {
        context.channels().send(notify.channel(), notify.payload());
        yield Outcome.DONE;
      }
      case Command.SetTransaction set -> {
        context.setTransaction(set.isolation(), set.readOnly(), set.session());
        yield Outcome.DONE;
      }
      case Command.SetSnapshot set -> {
        context.importSnapshot(set.id());
        yield Outcome.DONE;
      }
      case Command.Cluster cluster -> maintenance.cluster(cluster, context);
      case Command.SetTier move -> maintenance.setTier(move, parameters, context);
      case Command.CreateToken create -> tokens.create(create, parameters, context);
      case Command.RevokeToken revoke -> TokenCommands.revoke(revoke.name(), context);
      case Command.CopyFrom copy -> imports.run(copy, context);
      case Command.CopyTo copy -> Outcome.count(exports.run(copy, parameters, context));
      case Command.Checkpoint ignored -> maintenance.checkpoint(context);
      case Command.CheckDatabase ignored -> maintenance.check(context);
      case Command.RotateEncryptionKey ignored -> maintenance.rotateEncryptionKey(context);
      case Command.ChangeShards shards -> ShardCommands.change(shards, context);
      case Command.PlaceShards place -> ShardCommands.place(place.change(), context);
      case Command.ChangeNodes nodes -> maintenance.changeNodes(nodes.change(), context);
      case Command.BackupDatabase backup -> backups.backup(backup, context);
      case Command.VerifyBackup verify -> backups.verify(verify, context);
      case Command.RestoreDatabase restore -> backups.restore(restore, context);
      case Command.Analyze analyze -> maintenance.analyze(analyze, context);
      case Command.Erase erase -> maintenance.erase(erase, context);
      case Command.AnalyzeCompression analyze -> CompressionRows.of(analyze.table(), context);
      case Command.RunProcedure call -> context.runProcedure(call, parameters);
      case Command.SetConstraints set -> {
        context.setConstraints(set);
        yield Outcome.DONE;
      }
    };
  }

  @Override
  public Outcome explain(
      PlannedStatement.Explain statement, @Nullable Object[] parameters, CommandContext context) {
    return explanations.run(statement, parameters, context);
  }
}
