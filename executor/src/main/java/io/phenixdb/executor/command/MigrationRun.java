package io.phenixdb.executor.command;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PendingMigrations;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.protocol.Since;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Applies the pending migrations of a database in one transaction, and compares the translated
 * definitions with stored rows.
 *
 * @param sessions opens a session with all privileges
 */
public record MigrationRun(
    StorageEngine engine, StatementPlanner planner, Supplier<Session> sessions) {
  private static final System.Logger LOG = System.getLogger(MigrationRun.class.getName());

  /** How many rows of a table are compared while a database opens. */
  private static final long SAMPLE_ROWS = 10_000;

  /** Whether the files of the database lack a migration. */
  public boolean isPending() {
    return engine.catalog().stored().migration() < Catalog.LAST_MIGRATION;
  }

  /**
   * Migrates, unless this node may not write or another one is not upgraded. A failure, such as a
   * full disk, is only logged: the migrations then stay applied in memory.
   */
  public void run() {
    if (!isPending() || !engine.mayWrite() || !engine.allNodesHave(Since.CURRENT)) {
      return;
    }
    PendingMigrations pending;
    try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
      pending = planner.migrations(transaction.catalog().stored(), transaction::newObjectId);
      pending.changes().forEach(transaction::change);
      transaction.commit();
    } catch (DatabaseException e) {
      LOG.log(System.Logger.Level.WARNING, "cannot store the migrations; they apply in memory", e);
      return;
    }
    LOG.log(System.Logger.Level.INFO, "applied the migrations up to " + Catalog.LAST_MIGRATION);
    pending.notes().forEach(note -> LOG.log(System.Logger.Level.INFO, "migrated: " + note));
    Stream.concat(pending.warnings().stream(), mismatches(pending, SAMPLE_ROWS).stream())
        .forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
  }

  /** A line for each thing that the migrations will change or cannot keep. It changes nothing. */
  public List<String> preview() {
    if (!isPending()) {
      return List.of();
    }
    PendingMigrations pending = planner.migrations(engine.catalog().stored(), null);
    return Stream.concat(
            pending.notes().stream().map("will change: "::concat),
            Stream.concat(pending.warnings().stream(), mismatches(pending, Long.MAX_VALUE).stream())
                .map("warning: "::concat))
        .toList();
  }

  private List<String> mismatches(PendingMigrations pending, long maxRows) {
    List<String> found = new ArrayList<>();
    for (PendingMigrations.Check check : pending.checks()) {
      String sql =
          "SELECT count(*) FROM (SELECT %s AS differs FROM %s LIMIT %s) AS sample WHERE differs"
              .formatted(check.mismatchSql(), check.table(), maxRows);
      try (Session session = sessions.get();
          PreparedStatement statement = session.prepareOnce(sql);
          Result result = statement.execute(List.of(), 0, 0)) {
        long rows = ((LongColumn) Objects.requireNonNull(result.next()).column(0)).get(0);
        if (rows > 0) {
          found.add(check.definition() + " disagrees with " + rows + " stored rows");
        }
      } catch (DatabaseException e) {
        found.add(check.definition() + " fails for stored rows: " + e.getMessage());
      }
    }
    return found;
  }
}
