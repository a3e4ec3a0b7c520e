package io.phenixdb.executor.session;

import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * The snapshots that {@code pg_export_snapshot()} has named on this node. Thread-safe.
 *
 * <p>A read-only transaction holds each one, because an exporter at READ COMMITTED moves on to
 * newer snapshots. Identifiers are random, so only a session that was told one can import it.
 */
public final class ExportedSnapshots {
  private static final int MAX_EXPORTS = 10_000;

  private final Map<String, Export> exports = new HashMap<>();

  private record Export(Transaction holder, IsolationLevel isolation, boolean readOnly) {}

  ExportedSnapshots() {}

  /** Names the current snapshot of a transaction. The caller must {@link #release} it. */
  public String export(StorageEngine engine, Transaction exporter) {
    Transaction holder = engine.begin(IsolationLevel.SNAPSHOT, true);
    try {
      holder.adoptSnapshot(exporter.snapshotTimestamp(), exporter.committedCatalog());
      return register(new Export(holder, exporter.isolation(), exporter.readOnly()));
    } catch (RuntimeException e) {
      holder.close();
      throw e;
    }
  }

  private synchronized String register(Export export) {
    if (exports.size() == MAX_EXPORTS) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          MAX_EXPORTS + " snapshots are exported already; end the transactions that exported them");
    }
    String id = UUID.randomUUID().toString().toUpperCase(Locale.ROOT);
    exports.put(id, export);
    return id;
  }

  /** Ends an export. Transactions that have imported it keep the snapshot. */
  public synchronized void release(String id) {
    if (exports.remove(id) instanceof Export export) {
      export.holder().close();
    }
  }

  /**
   * Gives an exported snapshot to a transaction that has just begun.
   *
   * @throws DatabaseException 42704 if there is no such export, 0A000 if the isolation levels do
   *     not fit
   */
  public synchronized void importInto(Transaction importer, String id) {
    require(
        !importer.isolation().hasStatementSnapshots(),
        "a transaction that imports a snapshot must have isolation level REPEATABLE READ or SERIALIZABLE");
    Export export = exports.get(id);
    if (export == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT,
          "snapshot '"
              + id
              + "' does not exist; it is valid only in the database and on the node that exported it, while the exporting transaction is open");
    }
    if (importer.isolation() == IsolationLevel.SERIALIZABLE) {
      require(
          export.isolation() == IsolationLevel.SERIALIZABLE,
          "a serializable transaction can import only the snapshot of a serializable transaction");
      require(
          importer.readOnly() || !export.readOnly(),
          "a serializable transaction that may write cannot import the snapshot of a read-only transaction");
    }
    Transaction holder = export.holder();
    holder.startStatement(); // Fails if the node has reopened its database since the export.
    importer.adoptSnapshot(holder.snapshotTimestamp(), holder.committedCatalog());
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new DatabaseException(SqlState.FEATURE_NOT_SUPPORTED, message);
    }
  }
}
