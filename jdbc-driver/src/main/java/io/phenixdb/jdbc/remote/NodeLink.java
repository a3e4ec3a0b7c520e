package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.wire.SessionImage;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.calcite.avatica.Meta.ConnectionHandle;
import org.apache.calcite.avatica.Meta.StatementHandle;
import org.jspecify.annotations.Nullable;

/** A connection's session on one node. Confined to the connection, except where noted. */
final class NodeLink {
  /** The longest wait for a node that the connection can do without. */
  static final int PATIENCE_SECONDS = 2;

  private static final long PING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int MAX_SPARE_STATEMENTS = 64;

  final RemoteMeta meta;
  final ConnectionHandle handle;
  private final LongSupplier nanoTime;

  /** Closed statements that stay prepared, the oldest first. Guarded by itself. */
  private final Map<RoutedStatement.Text, StatementHandle> spare = new LinkedHashMap<>();

  /** The id of the node; empty before its first report. */
  String node = "";

  /** The state that the session on the node has; null if it is unknown. */
  @Nullable SessionImage session;

  private long pingedNanos;
  private long latencyNanos = -1;

  NodeLink(RemoteMeta meta, ConnectionHandle handle, LongSupplier nanoTime) {
    this.meta = meta;
    this.handle = handle;
    this.nanoTime = nanoTime;
  }

  /** Whether the session has answered a ping lately. It sends one if that is due. */
  boolean responds() {
    long start = nanoTime.getAsLong();
    if (latencyNanos >= 0 && start - pingedNanos < PING_INTERVAL_NANOS) {
      return !meta.isLost();
    }
    if (!meta.isAlive(handle, PATIENCE_SECONDS)) {
      return false;
    }
    pingedNanos = nanoTime.getAsLong();
    long sample = pingedNanos - start;
    latencyNanos = latencyNanos < 0 ? sample : (latencyNanos + sample) / 2;
    return true;
  }

  /** Makes the next ping due. */
  void distrust() {
    latencyNanos = -1;
  }

  /** The moving average of the pings' round trips, once the node {@link #responds}. */
  long latencyNanos() {
    return latencyNanos;
  }

  /** Prepares a statement, or takes a spare one. */
  StatementHandle prepare(RoutedStatement.Text text) throws SQLException {
    StatementHandle kept;
    synchronized (spare) {
      kept = spare.remove(text);
    }
    return kept != null ? kept : meta.prepareStatement(handle, text.sql(), text.keys()).handle();
  }

  /** Keeps a statement for programs that prepare before each execution. Thread-safe. */
  void keep(RoutedStatement.Text text, StatementHandle statement) {
    StatementHandle surplus;
    synchronized (spare) {
      surplus = spare.put(text, statement);
      if (spare.size() > MAX_SPARE_STATEMENTS) {
        surplus = spare.remove(spare.keySet().iterator().next());
      }
    }
    if (surplus != null) {
      discard(surplus);
    }
  }

  /** Closes a statement if the node can be reached. Thread-safe. */
  void discard(StatementHandle statement) {
    try {
      meta.closeStatement(statement);
    } catch (IllegalStateException e) {
      return; // The statement ends with its session.
    }
  }

  /** Ends the session if the node answers soon. */
  void close() {
    meta.setNetworkTimeout(PATIENCE_SECONDS * 1_000);
    try {
      meta.closeConnection(handle);
    } catch (IllegalStateException e) {
      return; // The node ends the session when it notices that the client is gone.
    }
  }
}
