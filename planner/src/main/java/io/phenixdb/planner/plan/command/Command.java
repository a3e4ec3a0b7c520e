package io.phenixdb.planner.plan.command;

import io.phenixdb.parser.statement.AlterShards;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.PlacementChange;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A statement that is neither a query nor a modification of rows. */
public sealed interface Command extends PlannedStatement {

  @Override
  default List<DataType> parameters() {
    return List.of();
  }

  /**
   * DDL.
   *
   * @param tag what the statement did, in upper case: {@code CREATE TABLE}
   * @param changes empty when IF [NOT] EXISTS found nothing to do
   * @param warning a sentence for a SQLWarning, or null
   * @param restarts of sequences, after the changes
   * @param skipped why IF [NOT] EXISTS found nothing to do, once for each object
   * @param elsewhere by the name of another database, what changes there after the commit
   */
  record ChangeCatalog(
      String tag,
      List<CatalogChange> changes,
      @Nullable String warning,
      List<RestartSequence> restarts,
      List<String> skipped,
      Map<String, List<CatalogChange>> elsewhere)
      implements Command {
    public ChangeCatalog(String tag, List<CatalogChange> changes, @Nullable String warning) {
      this(tag, changes, warning, List.of(), List.of(), Map.of());
    }

    /** The same statement with other changes. */
    public ChangeCatalog with(List<CatalogChange> others) {
      return new ChangeCatalog(tag, others, warning, restarts, skipped, elsewhere);
    }

    /** The same statement, which skips objects for these reasons. */
    public ChangeCatalog skipping(List<String> reasons) {
      return new ChangeCatalog(tag, changes, warning, restarts, List.copyOf(reasons), elsewhere);
    }
  }

  /**
   * ALTER TABLE ADD COLUMN with a default and its like: the change, then the modifications that
   * fill or check existing rows.
   *
   * @param constants where all existing rows get the same value in each new column, a query for it
   *     by the column's id; then the modifications need not run
   */
  record ChangeAndFill(
      List<CatalogChange> changes,
      List<Fill> fills,
      List<CatalogChange> after,
      Map<Integer, Substatement> constants)
      implements Command {
    /** Changes with nothing to do behind the modifications. */
    public ChangeAndFill(List<CatalogChange> changes, List<Fill> fills) {
      this(changes, fills, List.of(), Map.of());
    }
  }

  /**
   * A modification that fills or checks existing rows.
   *
   * @param online the same for the rows from an id on, which its parameter gives; null if it
   *     changes stored values
   */
  record Fill(Substatement statement, @Nullable Substatement online) {
    /** The same, but never beside writers. */
    public Fill locking() {
      return new Fill(statement, null);
    }
  }

  /** CREATE TABLE AS: the change, then an INSERT or a REFRESH, planned after the change. */
  record CreateTableAs(List<CatalogChange> changes, Substatement insert, List<DataType> parameters)
      implements Command {}

  /**
   * REFRESH MATERIALIZED VIEW: the view is emptied and filled again.
   *
   * @param insert an INSERT, or null to leave the view empty
   */
  record RefreshView(TableDefinition view, @Nullable Substatement insert) implements Command {}

  /**
   * REFRESH MATERIALIZED VIEW of a continuous aggregate: its stale rows are replaced.
   *
   * @param stale a query for the ids of the rows that are replaced
   * @param insert an INSERT of those that replace them
   * @param progress a query for one row: the largest id of the rows that are added, and the time
   *     before which buckets are final now; each NULL where there is none
   * @param revision what follows for final rows, or null
   */
  record RefreshContinuous(
      TableDefinition view,
      Extent extent,
      Substatement stale,
      Substatement insert,
      Substatement progress,
      @Nullable Revision revision)
      implements Command {

    /** Which buckets that are not final are concerned. */
    public enum Extent {
      /** The stale ones are computed. */
      STALE,
      /** All are computed, because the view has got a column that the final ones lack. */
      NEW_COLUMN,
      /** All are forgotten, and none is computed. */
      NO_DATA
    }

    /**
     * A DELETE of final rows, or their recomputation.
     *
     * @param old a query for the id of each row, and for its bucket as a text if it must stay
     * @param replacement a query for the new rows; null for a DELETE
     */
    public record Revision(
        Substatement old, @Nullable Substatement replacement, List<DataType> parameters) {}

    /** This refresh, followed by a revision. */
    public RefreshContinuous with(Revision following) {
      return new RefreshContinuous(view, extent, stale, insert, progress, following);
    }

    @Override
    public List<DataType> parameters() {
      return revision == null ? List.of() : revision.parameters();
    }
  }

  /**
   * Says which buckets of a new continuous aggregate are final: those before a query's one value.
   */
  record SetFinalBefore(TableDefinition view, Substatement time) implements Command {}

  /** PREPARE: remembers a statement of the session, as text with {@code $1} for parameters. */
  record PrepareNamed(String name, NamedStatement statement) implements Command {}

  /** A statement with an EXECUTE, which is planned again with the session's statement of a name. */
  record ExecuteNamed(String name) implements Command {}

  /** DEALLOCATE; null for all. */
  record DeallocateNamed(@Nullable String name) implements Command {}

  /** ALTER TABLE SET TIER, with the rows of the table and of each descendant. */
  record SetTier(TableDefinition table, TierPlace target, List<Rows> parts) implements Command {
    /** The rows of one table: {@code ids} returns their row ids in its only column. */
    public record Rows(TableDefinition table, PlannedStatement.Query ids) {}
  }

  /** CLUSTER, by the column with an id. */
  record Cluster(TableDefinition table, int columnId) implements Command {}

  /**
   * TRUNCATE, with the sequences that RESTART IDENTITY sets back.
   *
   * @param partitions rows of other tables that go, too
   */
  record Truncate(
      List<TableDefinition> tables, List<RestartSequence> restarts, List<SomeRows> partitions)
      implements Command {}

  /**
   * Copies rows into a table with the same columns, in place of the fills of a definition.
   *
   * @param strays queries for rows that violate a partition's bound once writers are locked out
   */
  record CopyRows(
      ChangeAndFill definition, SomeRows rows, QualifiedName target, List<Substatement> strays)
      implements Command {}

  /** Rows of a table: {@code rowIds} is a query for their ids. */
  record SomeRows(TableDefinition table, Substatement rowIds) {}

  /**
   * A definition that takes several commands, which may depend on what a query gives.
   *
   * @param tag what the statement did, in upper case
   * @param values a query for one row of texts, or null
   * @param steps the commands for these texts, each authorized; or it raises what is wrong
   */
  record InSteps(
      String tag,
      @Nullable Substatement values,
      Function<List<@Nullable String>, List<Command>> steps)
      implements Command {}

  /** ALTER SEQUENCE RESTART: the sequence continues with {@code value}. */
  record RestartSequence(SequenceDefinition sequence, long value) implements Command {}

  /** BEGIN or START TRANSACTION; null means the session's default. */
  record Begin(@Nullable IsolationLevel isolation, @Nullable Boolean readOnly, boolean deferrable)
      implements Command {}

  /** COMMIT; with {@code chain} a transaction of the same properties follows. */
  record Commit(boolean chain) implements Command {}

  /** ROLLBACK; with {@code chain} a transaction of the same properties follows. */
  record Rollback(boolean chain) implements Command {}

  /**
   * PREPARE TRANSACTION, COMMIT PREPARED or ROLLBACK PREPARED.
   *
   * @param tag which of them, as in {@link StatementTag}
   * @param name the global identifier of the transaction
   */
  record TwoPhase(String tag, String name) implements Command {}

  /**
   * LOCK TABLE.
   *
   * @param atOnce fails when another transaction has the lock
   * @param explicit false for a step of another command
   */
  record LockTables(List<TableDefinition> tables, LockMode mode, boolean atOnce, boolean explicit)
      implements Command {
    public LockTables {
      tables = List.copyOf(tables);
    }
  }

  /** DISCARD: which parts of the session's state are forgotten. */
  record Discard(boolean plans, boolean sequences, boolean temporaryTables, boolean rest)
      implements Command {}

  /** SET CONSTRAINTS; without names for ALL. */
  record SetConstraints(List<QualifiedName> names, boolean deferred) implements Command {}

  /** A definition in stages; each is planned, and authorized, when the one before has run. */
  record Stages(String tag, List<Function<PlanningContext, Command>> stages) implements Command {}

  record Savepoint(String name) implements Command {}

  record ReleaseSavepoint(String name) implements Command {}

  record RollbackToSavepoint(String name) implements Command {}

  /** SET name = value; a null value resets to the default. */
  record SetOption(String name, @Nullable String value) implements Command {}

  /**
   * ALTER SYSTEM, or ALTER DATABASE with a name. A null value resets the setting, a null name all
   * of them.
   */
  record AlterSystem(@Nullable String name, @Nullable String value, @Nullable String database)
      implements Command {
    public String title() {
      return database == null ? "ALTER SYSTEM" : "ALTER DATABASE";
    }
  }

  /** SHOW of one setting or, with a null name, of all: columns name, value. */
  record ShowOption(@Nullable String name) implements Command {}

  record SetSchema(String schema) implements Command {}

  /** SET ROLE; null for the session's own user. */
  record SetRole(@Nullable String role) implements Command {}

  /** LISTEN. */
  record Listen(String channel) implements Command {}

  /** UNLISTEN; null for all channels. */
  record Unlisten(@Nullable String channel) implements Command {}

  /** NOTIFY, which those who listen hear of when the transaction has committed. */
  record Notify(String channel, String payload) implements Command {}

  /**
   * SET LOCAL: a change that holds until the transaction ends.
   *
   * @param change SetOption, SetSchema or SetRole
   */
  record SetLocal(Command change) implements Command {}

  /**
   * SET TRANSACTION or SET SESSION CHARACTERISTICS; null for what stays as it is.
   *
   * @param session whether it holds for the transactions to come, too
   */
  record SetTransaction(
      @Nullable IsolationLevel isolation, @Nullable Boolean readOnly, boolean session)
      implements Command {}

  /** SET TRANSACTION SNAPSHOT. */
  record SetSnapshot(String id) implements Command {}

  /**
   * COPY table FROM file.
   *
   * @param partitionId of the view of the partition that the statement names, or 0
   * @param columns ordinals that the file's fields go to, in order
   * @param listed whether the statement lists them, so that a header does not choose others
   * @param file its name, or a pattern; null for STDIN
   * @param data the rows of STDIN where they follow in the statement's text, or null
   * @param format its name, or empty when the file's name tells it
   * @param insert gives an INSERT with one parameter for each of some columns
   */
  record CopyFrom(
      TableDefinition table,
      long partitionId,
      List<Integer> columns,
      boolean listed,
      @Nullable String file,
      @Nullable String data,
      String format,
      FileOptions options,
      Function<List<Integer>, Substatement> insert)
      implements Command {}

  /**
   * COPY query TO file.
   *
   * @param format its name, or empty when the file's name tells it
   */
  record CopyTo(PlannedStatement.Query query, String file, String format, FileOptions options)
      implements Command {}

  /**
   * CREATE DATABASE.
   *
   * @param template the database to copy, or null
   * @param owner the role that owns its default schema, or null
   */
  record CreateDatabase(
      String name, @Nullable String template, @Nullable String owner, boolean ifNotExists)
      implements Command {}

  /** DROP DATABASE; with {@code force} it ends the sessions of the database. */
  record DropDatabase(String name, boolean ifExists, boolean force) implements Command {}

  /**
   * CREATE TOKEN.
   *
   * @param name null for a random one
   * @param role null for the current one
   * @param values a query for one row: the lifetime, the rate, and a text for each of the settings
   */
  record CreateToken(
      @Nullable String name,
      @Nullable String role,
      List<QualifiedName> tables,
      List<Privilege> actions,
      List<String> settings,
      PlannedStatement.Query values)
      implements Command {
    @Override
    public List<DataType> parameters() {
      return values.parameters();
    }
  }

  /** REVOKE TOKEN. */
  record RevokeToken(String name) implements Command {}

  record Checkpoint() implements Command {}

  /** CHECK DATABASE: one row a problem, columns severity and message. */
  record CheckDatabase() implements Command {}

  /** ALTER DATABASE ROTATE ENCRYPTION KEY. */
  record RotateEncryptionKey() implements Command {}

  /** ALTER DATABASE {ADD | DRAIN | DROP | REPLACE} NODE. */
  record ChangeNodes(NodeChange change) implements Command {}

  /**
   * Changes the shards, and waits until all rows are in place.
   *
   * @param numbers how many shards to add, or which to split or merge
   */
  record ChangeShards(AlterShards.Action action, List<Integer> numbers) implements Command {}

  /** ALTER DATABASE {MOVE SHARD | SET}. */
  record PlaceShards(PlacementChange change) implements Command {}

  /** BACKUP DATABASE TO a folder. */
  record BackupDatabase(String folder) implements Command {}

  /** BACKUP VERIFY: fails where the backup is damaged. */
  record VerifyBackup(String folder) implements Command {}

  /**
   * RESTORE DATABASE into a new directory.
   *
   * @param logFolders more of the log than the backup has
   * @param untilMillis the moment to restore, in milliseconds since 1970, or null for the end
   * @param skipsDestroyed whether the tables of schemas whose keys were destroyed are left empty
   */
  record RestoreDatabase(
      String folder,
      String directory,
      List<String> logFolders,
      @Nullable Long untilMillis,
      boolean skipsDestroyed)
      implements Command {
    public RestoreDatabase {
      logFolders = List.copyOf(logFolders);
    }
  }

  /** ANALYZE; an empty list means all tables. */
  record Analyze(List<TableDefinition> tables) implements Command {}

  /** VACUUM FULL: erases the deleted rows of some tables from the files; of all without any. */
  record Erase(List<TableDefinition> tables) implements Command {}

  /**
   * CALL of a procedure that changes what edges have learned.
   *
   * @param edges either end of the edge table
   * @param rows as the action says
   */
  record TeachEdges(Action action, EdgeEnd edges, PlannedStatement.Query rows) implements Command {
    /** What is done. */
    public enum Action {
      /** Each row has the row id of an edge, and the amount to add to its count. */
      REINFORCE,
      /** Each row has the row id of an edge whose count is deleted. */
      FORGET,
      /** The same, and the tenants of the edges choose their half-lives anew. */
      RESET,
      /** The only row has a piece of the counts of a dump. */
      RESTORE
    }

    @Override
    public List<DataType> parameters() {
      return rows.parameters();
    }
  }

  /** ANALYZE COMPRESSION: one row a column. */
  record AnalyzeCompression(TableDefinition table) implements Command {}

  /**
   * CALL, or DO, whose block is a procedure without a name.
   *
   * @param arguments a query for one row of them, or null without any
   * @param columns the output parameters
   * @param receivers for each of those, the name that is its argument; empty for any other argument
   */
  record RunProcedure(
      String tag,
      InterpretedFunction procedure,
      PlannedStatement.@Nullable Query arguments,
      List<PlannedStatement.ResultColumn> columns,
      List<List<String>> receivers)
      implements Command {
    @Override
    public List<DataType> parameters() {
      return arguments == null ? List.of() : arguments.parameters();
    }
  }
}
