package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.spi.KeyRequest;
import io.phenixdb.jdbc.spi.RowProgress;
import io.phenixdb.jdbc.wire.RoutingKey;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.calcite.avatica.Meta.StatementHandle;
import org.jspecify.annotations.Nullable;

/** A statement of a routing connection, and its handles on the nodes that have run it. */
final class RoutedStatement {
  /** What is prepared. */
  record Text(String sql, KeyRequest keys) {}

  private final int id;
  private final @Nullable Text text;
  private final Map<NodeLink, StatementHandle> handles = new ConcurrentHashMap<>();

  /** Null if the statement is not routed. */
  @Nullable RoutingKey key;

  /** Where it runs or ran last; other threads cancel it there. */
  volatile NodeLink link;

  /** Whether the current execution was cancelled. */
  volatile boolean cancelled;

  /** A statement that exists on one node. The text is null if it comes with each execution. */
  RoutedStatement(@Nullable Text text, NodeLink link, StatementHandle handle) {
    this.id = handle.id;
    this.text = text;
    this.link = link;
    handles.put(link, handle);
  }

  /** Its handle on a node, or null. Thread-safe. */
  @Nullable StatementHandle handleOn(NodeLink node) {
    return handles.get(node);
  }

  /** Creates it on a node that does not have it yet. */
  StatementHandle createOn(NodeLink node) throws SQLException {
    handles.keySet().removeIf(other -> other.meta.isLost());
    StatementHandle handle =
        text == null ? new StatementHandle(node.handle.id, id, null) : node.prepare(text);
    handles.put(node, handle);
    return handle;
  }

  /** Cancels the current execution, also while that still looks for its node. Thread-safe. */
  void cancel() throws SQLException {
    cancelled = true;
    NodeLink node = link;
    StatementHandle handle = handles.get(node);
    if (handle != null && !node.meta.isLost()) {
      node.meta.cancelStatement(handle);
    }
  }

  /** How far the current execution is. Thread-safe. */
  RowProgress progress() throws SQLException {
    NodeLink node = link;
    StatementHandle handle = handles.get(node);
    return handle == null ? RowProgress.UNKNOWN : node.meta.progress(handle);
  }

  /** Closes it on all nodes. Only a failure of the home node is raised. Thread-safe. */
  void close(NodeLink home) {
    StatementHandle atHome = handles.remove(home);
    handles.forEach((node, handle) -> {
      if (text == null || node.meta.mayHaveOpenResult(handle)) {
        node.discard(handle);
      } else {
        node.keep(text, handle);
      }
    });
    if (atHome != null) {
      home.meta.closeStatement(atHome);
    }
  }
}
