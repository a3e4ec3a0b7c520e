package io.phenixdb.executor.session;

import io.phenixdb.storage.engine.ExportedSnapshot;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots that {@code pg_export_snapshot()} has named. Thread-safe.
 *
 * <p>A read-only transaction holds each one, because an exporter at READ COMMITTED moves on to
 * newer snapshots. Identifiers are random, so only a session that was told one can import it. In a
 * cluster with shards, an identifier ends with the exporter's node, which the other nodes ask.
 */
public final class ExportedSnapshots {
  private static final int MAX_EXPORTS = 10_000;
  private static final char BEFORE_NODE = '@';

  private final Map<String, Export> exports = new HashMap<>();

  private record Export(Transaction holder, IsolationLevel isolation, boolean readOnly) {}

  ExportedSnapshots() {}

  /** Lets the other nodes of a cluster import the snapshots. */
  public void connectTo(StorageEngine engine) {
    engine.offerSnapshots(this::find);
  }

  /** Names the current snapshot of a transaction. The caller must {@link #release} it. */
  public String export(StorageEngine engine, Transaction exporter) {
    Transaction holder = engine.begin(IsolationLevel.SNAPSHOT, true);
    try {
      holder.adoptSnapshot(exporter.snapshotTimestamp(), exporter.committedCatalog());
      engine.exchangeClocks(); // A shard that the exporter has not read may be behind the snapshot.
      return register(newId(engine), new Export(holder, exporter.isolation(), exporter.readOnly()));
    } catch (RuntimeException e) {
      holder.close();
      throw e;
    }
  }

  private static String newId(StorageEngine engine) {
    String random = UUID.randomUUID().toString().toUpperCase(Locale.ROOT);
    return engine.catalog().sharding().hasShards() && engine.shards().self() instanceof String node
        ? random + BEFORE_NODE + node
        : random;
  }

  private synchronized String register(String id, Export export) {
    if (exports.size() == MAX_EXPORTS) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          MAX_EXPORTS + " snapshots are exported already; end the transactions that exported them");
    }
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
  public void importInto(StorageEngine engine, Transaction importer, String id) {
    require(
        !importer.isolation().hasStatementSnapshots(),
        "a transaction that imports a snapshot must have isolation level REPEATABLE READ or SERIALIZABLE");
    int separator = id.indexOf(BEFORE_NODE);
    String node = id.substring(separator + 1);
    if (separator >= 0 && !node.equals(engine.shards().self())) {
      adopt(importer, id, engine.findSnapshot(node, id));
      return;
    }
    synchronized (this) { // The holder must stay open until the importer has the snapshot.
      adopt(importer, id, find(id));
    }
  }

  private synchronized @Nullable ExportedSnapshot find(String id) {
    if (!(exports.get(id) instanceof Export export)) {
      return null;
    }
    Transaction holder = export.holder();
    holder.startStatement(); // Fails if the node has reopened its database since the export.
    return new ExportedSnapshot(
        holder.snapshotTimestamp(),
        holder.committedCatalog(),
        export.isolation(),
        export.readOnly());
  }

  private static void adopt(Transaction importer, String id, @Nullable ExportedSnapshot export) {
    if (export == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT,
          "snapshot '"
              + id
              + "' does not exist; it is valid only while the exporting transaction is open, in its database and, without shards, on its node");
    }
    if (importer.isolation() == IsolationLevel.SERIALIZABLE) {
      require(
          export.isolation() == IsolationLevel.SERIALIZABLE,
          "a serializable transaction can import only the snapshot of a serializable transaction");
      require(
          importer.readOnly() || !export.readOnly(),
          "a serializable transaction that may write cannot import the snapshot of a read-only transaction");
    }
    importer.adoptSnapshot(export.timestamp(), export.catalog());
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new DatabaseException(SqlState.FEATURE_NOT_SUPPORTED, message);
    }
  }
}
