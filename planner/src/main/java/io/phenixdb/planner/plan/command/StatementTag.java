package io.phenixdb.planner.plan.command;

import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.CatalogChange;
import java.util.List;

/**
 * PostgreSQL's command tag of a statement: {@code INSERT}, {@code CREATE TABLE}, {@code COMMIT}.
 * Stateless.
 */
public final class StatementTag {
  public static final String SELECT = "SELECT";
  public static final String INSERT = "INSERT";
  public static final String COPY = "COPY";

  /** A COPY TO STDOUT whose rows are no text. */
  public static final String COPY_BINARY = "COPY BINARY";

  /** A COPY TO STDOUT whose first record names the columns. */
  public static final String COPY_HEADER = "COPY HEADER";

  public static final String BEGIN = "BEGIN";
  public static final String COMMIT = "COMMIT";
  public static final String ROLLBACK = "ROLLBACK";
  public static final String ROLLBACK_TO = "ROLLBACK TO";
  public static final String PREPARE_TRANSACTION = "PREPARE TRANSACTION";
  public static final String COMMIT_PREPARED = "COMMIT PREPARED";
  public static final String ROLLBACK_PREPARED = "ROLLBACK PREPARED";
  public static final String SAVEPOINT = "SAVEPOINT";
  public static final String RELEASE = "RELEASE";
  public static final String SET = "SET";
  public static final String RESET = "RESET";
  public static final String DISCARD = "DISCARD";
  public static final String DEALLOCATE = "DEALLOCATE";
  public static final String PREPARE = "PREPARE";
  private static final String MERGE = "MERGE";

  private StatementTag() {}

  /** The words of a statement. */
  public static String of(PlannedStatement statement) {
    return switch (statement) {
      case PlannedStatement.Query query ->
          query.plan() instanceof PhysicalPlan.Records records ? copy(records) : SELECT;
      case PlannedStatement.Modification modification -> modification(modification.plan());
      case PlannedStatement.Explain ignored -> "EXPLAIN";
      case Command command -> command(command);
    };
  }

  /** Whether a statement ends the session's transaction, and keeps its work. */
  public static boolean commits(String tag) {
    return tag.equals(COMMIT) || tag.equals(PREPARE_TRANSACTION);
  }

  private static String copy(PhysicalPlan.Records records) {
    if (records.format().equals(PhysicalPlan.Records.BINARY)) {
      return COPY_BINARY;
    }
    return records.options().flag(FileOption.HEADER, false) ? COPY_HEADER : COPY;
  }

  private static String modification(PhysicalPlan plan) {
    return switch (plan) {
      case ModifyPlan.Insert ignored -> INSERT;
      case ModifyPlan.Update ignored -> "UPDATE";
      case ModifyPlan.Delete ignored -> "DELETE";
      case ModifyPlan.Merge ignored -> MERGE;
      case ModifyPlan.WithModifications with -> modification(counted(with));
      case PhysicalPlan.Records records -> copy(records);

      default -> SELECT;
    };
  }

  /** The part that names a statement: not a query that only computes its RETURNING clause. */
  private static PhysicalPlan counted(ModifyPlan.WithModifications with) {
    if (with.last() instanceof ModifyPlan || with.last() instanceof PhysicalPlan.Records) {
      return with.last();
    }
    return with.parts().stream()
        .filter(part -> with.counted().contains(part.name()))
        .map(PhysicalPlan.NamedQuery::plan)
        .findFirst()
        .orElse(with.last());
  }

  private static String command(Command command) {
    return switch (command) {
      case Command.ChangeCatalog change -> change.tag();
      case Command.InSteps all -> all.tag();
      case Command.CopyRows _ -> "ALTER TABLE";
      case Command.CreateDatabase ignored -> "CREATE DATABASE";
      case Command.DropDatabase ignored -> "DROP DATABASE";
      case Command.Stages all -> all.tag();
      case Command.ChangeAndFill change -> changeAndFill(change.changes());
      case Command.CreateTableAs ignored -> SELECT;
      case Command.RefreshView ignored -> "REFRESH MATERIALIZED VIEW";
      case Command.SetFinalBefore ignored -> "CREATE MATERIALIZED VIEW";
      case Command.RefreshContinuous refresh ->
          refresh.revision() != null && refresh.revision().replacement() == null
              ? "DELETE"
              : "REFRESH MATERIALIZED VIEW";
      case Command.Truncate ignored -> "TRUNCATE TABLE";
      case Command.RestartSequence ignored -> "ALTER SEQUENCE";
      case Command.CopyFrom ignored -> COPY;
      case Command.CopyTo ignored -> COPY;
      case Command.Begin ignored -> BEGIN;
      case Command.Commit ignored -> COMMIT;
      case Command.Rollback ignored -> ROLLBACK;
      case Command.TwoPhase step -> step.tag();
      case Command.LockTables ignored -> "LOCK TABLE";
      case Command.Discard ignored -> DISCARD;
      case Command.Savepoint ignored -> SAVEPOINT;
      case Command.ReleaseSavepoint ignored -> RELEASE;
      case Command.RollbackToSavepoint ignored -> ROLLBACK_TO;
      case Command.SetTransaction _, Command.SetSnapshot _ -> SET;
      case Command.SetLocal ignored -> SET;
      case Command.Listen ignored -> "LISTEN";
      case Command.Unlisten ignored -> "UNLISTEN";
      case Command.Notify ignored -> "NOTIFY";
      case Command.PrepareNamed ignored -> PREPARE;
      case Command.ExecuteNamed ignored -> "EXECUTE";
      case Command.DeallocateNamed ignored -> DEALLOCATE;
      case Command.SetOption set -> set.value() == null ? RESET : SET;
      case Command.AlterSystem alter -> alter.title();
      case Command.ShowOption ignored -> "SHOW";
      case Command.SetSchema ignored -> SET;
      case Command.SetRole ignored -> SET;
      case Command.Cluster ignored -> "CLUSTER";
      case Command.SetTier ignored -> "ALTER TABLE";
      case Command.CreateToken ignored -> "CREATE TOKEN";
      case Command.RevokeToken ignored -> "REVOKE TOKEN";
      case Command.Checkpoint ignored -> "CHECKPOINT";
      case Command.RotateEncryptionKey ignored -> "ALTER DATABASE";
      case Command.ChangeNodes _, Command.ChangeShards _, Command.PlaceShards _ -> "ALTER DATABASE";
      case Command.CheckDatabase ignored -> "CHECK DATABASE";
      case Command.BackupDatabase ignored -> "BACKUP";
      case Command.VerifyBackup ignored -> "BACKUP";
      case Command.RestoreDatabase ignored -> "RESTORE";
      case Command.Analyze ignored -> "ANALYZE";
      case Command.TeachEdges _ -> "CALL";
      case Command.Erase ignored -> "VACUUM";
      case Command.AnalyzeCompression ignored -> "ANALYZE";
      case Command.SetConstraints ignored -> "SET CONSTRAINTS";
      case Command.RunProcedure run -> run.tag();
    };
  }

  private static String changeAndFill(List<CatalogChange> changes) {
    return switch (changes.getLast()) {
      case CatalogChange.CreateIndex ignored -> "CREATE INDEX";
      case CatalogChange.PutType ignored -> "ALTER DOMAIN";
      default -> "ALTER TABLE";
    };
  }
}
