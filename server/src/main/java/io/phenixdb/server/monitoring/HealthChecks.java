package io.phenixdb.server.monitoring;

import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The answers to a server's health probes. Each method returns the reason for a 503, or null. No
 * reason names a file, because anybody may ask. Thread-safe.
 */
public final class HealthChecks {
  private static final int MAX_FAILED_OPENINGS = 3;

  private final StorageEngine engine;

  /** The checks of a database. */
  public HealthChecks(StorageEngine engine) {
    this.engine = engine;
  }

  /** Why the process should be restarted. A node that is recovering by itself is alive. */
  @Nullable String notLive() {
    NodeRecovery.Health health = engine.health();
    if (health.failedOpenings() >= MAX_FAILED_OPENINGS) {
      return "this node cannot open its database again; its log says why";
    }
    return health.standstill() == null ? failedLog() : null;
  }

  /** Why this server does not do its work, whatever the other nodes do. */
  @Nullable String notHealthy() {
    if (engine.health().standstill() instanceof DatabaseException why) {
      return "this node cannot follow its cluster (" + why.state().code() + "); its log says why";
    }
    OptionalInt group = engine.shards().failedGroup();
    return group.isPresent()
        ? "this node's replica of group "
            + group.getAsInt()
            + " is out of service; its log says why"
        : failedLog();
  }

  /** Why clients should go to another server, and a rolling update should wait. */
  @Nullable String notReady() {
    if (notHealthy() instanceof String why) {
      return why;
    }
    if (!engine.isCurrent()) {
      return "this node has no leader, or has not caught up with it";
    }
    OptionalInt group = engine.shards().unavailableGroup();
    return group.isEmpty()
        ? null
        : "group %s has no leader, or its replica on this node has not caught up"
            .formatted(group.getAsInt());
  }

  private @Nullable String failedLog() {
    return engine.metrics().logFailed()
        ? "a write of the commit log has failed: nothing commits until the server is started again"
        : null;
  }
}
