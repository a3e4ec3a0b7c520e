package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.storage.catalog.Catalog;
import org.jspecify.annotations.Nullable;

/** Tells whether a client may take a session or a statement to another node. Stateless. */
public final class SessionMobility {
  private SessionMobility() {}

  /**
   * Whether its {@link SessionState} is all that a session has. Each node counts a token's rate.
   */
  public static boolean canMove(EmbeddedSession session) {
    return !session.inTransaction()
        && session.transaction().cursors().isEmpty()
        && session.gate().token().isUnchecked()
        && !LeaderNeed.isBoundToNode(session);
  }

  /** The plan of a statement and the catalog that it was made for. */
  public record Planned(PlannedStatement statement, Catalog catalog) {}

  /**
   * The plan of a statement of an {@link EmbeddedSession}; null if the statement is closed,
   * deferred or about a cursor.
   */
  public static @Nullable Planned planned(PreparedStatement statement) {
    PreparedPlan plan = statement instanceof EmbeddedStatement own ? own.openPlan() : null;
    return plan == null ? null : new Planned(plan.planned(), plan.catalog());
  }
}
