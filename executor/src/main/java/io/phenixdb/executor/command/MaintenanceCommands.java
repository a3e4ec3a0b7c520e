package io.phenixdb.executor.command;

import io.phenixdb.executor.command.statistics.SampledStatistics;
import io.phenixdb.executor.file.mirror.TierMirrors;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.SystemTables;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.executor.value.codec.DefinitionConstants;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.SharedLog.MemberRole;
import io.phenixdb.storage.engine.TableStorage;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.report.CheckReport;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Moves between tiers, checkpoints, erasure and checks. */
record MaintenanceCommands(
    PlanRunner runner, SampledStatistics statistics, TierMirrors mirrors, SystemTables counters) {
  static final List<ResultColumn> CHECK_COLUMNS =
      List.of(
          ResultRows.column("severity", DataType.VARCHAR),
          ResultRows.column("message", DataType.VARCHAR));

  /** Tier moves are not transactional: a rollback does not undo them. */
  Outcome setTier(Command.SetTier move, @Nullable Object[] parameters, CommandContext context) {
    long moved = 0;
    List<String> warnings = new ArrayList<>();
    for (Command.SetTier.Rows part : move.parts()) {
      Outcome outcome = move(part, move.target(), parameters, context);
      moved += outcome.updateCount();
      warnings.addAll(outcome.warnings());
    }
    return new Outcome(moved, List.of(), warnings);
  }

  private Outcome move(
      Command.SetTier.Rows rows,
      TierPlace target,
      @Nullable Object[] parameters,
      CommandContext context) {
    RowIdSet rowIds = new RowIdSet();
    long uncommitted = 0;
    try (BatchCursor cursor = runner.open(rows.ids().plan(), context.execution(parameters, null))) {
      Batch batch = cursor.next();
      while (batch != null) {
        context.activity().cancellation().check();
        LongColumn column = (LongColumn) batch.column(0);
        for (int i = 0; i < batch.size(); i++) {
          long rowId = column.get(i);
          if (rowId < 0) {
            uncommitted++;
          } else {
            rowIds.add(rowId);
          }
        }
        batch = cursor.next();
      }
    }
    long total = rowIds.size();
    long moved =
        context
            .engine()
            .moveTo(
                rows.table(),
                rowIds,
                target,
                "ALTER TABLE ... SET TIER",
                done -> {
                  context.activity().cancellation().check();
                  context.activity().tell(done, total);
                });
    List<String> warnings =
        uncommitted == 0
            ? List.of()
            : List.of(uncommitted + " rows of the open transaction stay hot until it commits");
    return new Outcome(moved, List.of(), warnings);
  }

  /** Rewrites committed rows. Like a move between tiers, it stands even after a rollback. */
  Outcome cluster(Command.Cluster cluster, CommandContext context) {
    long total = context.engine().rowCount(cluster.table().id());
    long rows = 0;
    for (TableStorage storage : context.engine().storageOf(cluster.table().id())) {
      long before = rows;
      rows +=
          storage.cluster(
              cluster.columnId(),
              done -> {
                context.activity().cancellation().check();
                context.activity().tell(Math.min(total, before + done), total);
              });
    }
    return rows > 0
        ? Outcome.DONE
        : Outcome.warning(
            "table %s was not rewritten: it has too few HOT and WARM rows, or is already clustered"
                .formatted(cluster.table().name()));
  }

  /** Brings the database to rest: the delta into segments, rows into the tiers they belong to. */
  Outcome checkpoint(CommandContext context) {
    context.engine().checkpoint();
    long moved = context.engine().applyTierPolicies();
    mirrors.run(context.activity().cancellation()::check);
    List<String> warnings = new ArrayList<>();
    if (moved > 0) {
      warnings.add(moved + " rows were moved or deleted as TIERING clauses say");
    }
    context.engine().upkeep().failures().forEach(failure -> warnings.add(failure.describe()));
    return new Outcome(Outcome.DONE.updateCount(), List.of(), warnings);
  }

  Outcome erase(Command.Erase erase, CommandContext context) {
    DatabaseCommands.requireNoTransaction("VACUUM FULL", context);
    List<String> places = new ErasureRun(context).run(erase.tables());
    analyze(new Command.Analyze(erase.tables()), context);
    return Outcome.warning("deleted rows remain in " + String.join("; in ", places));
  }

  Outcome rotateEncryptionKey(CommandContext context) {
    context.databases().rotateEncryptionKeys(context.databaseName());
    return Outcome.DONE;
  }

  /** Says it when the new number of nodes is no better than one less. */
  Outcome changeNodes(NodeChange change, CommandContext context) {
    context.engine().changeNodes(change, context.activity().cancellation()::check);
    context
        .engine()
        .journal()
        .audit("NODES", context.session().user(), context.activity().sql().strip());
    long voting =
        context.engine().members().stream()
            .filter(member ->
                member.role() == MemberRole.LEADER || member.role() == MemberRole.FOLLOWER)
            .count();
    return voting % 2 == 1 || change.drained() != null
        ? Outcome.DONE
        : Outcome.warning(
            "the cluster has %s nodes now, and tolerates no more failures than a cluster of %s"
                .formatted(voting, voting - 1));
  }

  Outcome check(CommandContext context) {
    CheckReport report = context.engine().check();
    PlanningContext planning =
        new PlanningContext(
            context.engine().catalog(),
            Catalog.DEFAULT_SCHEMA,
            AccessControl.NO_USER,
            _ -> 1,
            () -> 0,
            GeneratedKeys.NONE);
    List<String> definitions =
        context
            .planner()
            .checkDefinitions(
                planning, new DefinitionConstants(() -> DatetimeInput.in(ZoneOffset.UTC)));
    List<List<String>> rows =
        Stream.concat(
                report.problems().stream().map(problem -> List.of("ERROR", problem)),
                definitions.stream().map(problem -> List.of("WARNING", problem)))
            .toList();
    String verified =
        "verified "
            + report.blocksVerified()
            + " blocks, "
            + report.rowsVerified()
            + " rows and "
            + report.indexEntriesVerified()
            + " index entries; "
            + report.problems().size()
            + " problems";
    return new Outcome(-1, ResultRows.ofText(CHECK_COLUMNS.size(), rows), List.of(verified));
  }

  /** Resamples columns. Storage updates the row counts at every commit. */
  Outcome analyze(Command.Analyze analyze, CommandContext context) {
    if (analyze.tables().isEmpty()) {
      statistics.renew(null);
    }
    analyze.tables().forEach(statistics::renew);
    (analyze.tables().isEmpty() ? context.engine().catalog().tables().values() : analyze.tables())
        .forEach(table -> counters.countAnalysis(table.id(), context.activity().startedMillis()));
    return Outcome.DONE;
  }
}
