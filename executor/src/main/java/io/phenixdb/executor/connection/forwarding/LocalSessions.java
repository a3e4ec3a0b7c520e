package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.connection.EmbeddedSession;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import org.jspecify.annotations.Nullable;

/** Finds the part on this node of a session that may forward its writes. Stateless. */
public final class LocalSessions {
  private LocalSessions() {}

  /** The session on this node; null for a session of another kind. */
  public static @Nullable EmbeddedSession of(Session session) {
    return switch (session) {
      case ForwardingSession forwarding -> forwarding.local();
      case EmbeddedSession embedded -> embedded;
      default -> null;
    };
  }

  /** The statement on this node; null if only the leader has it. */
  public static @Nullable PreparedStatement of(PreparedStatement statement) {
    return statement instanceof ForwardingStatement forwarding ? forwarding.local() : statement;
  }

  /**
   * Brings the session's state and writes to this node; false if they have to stay on the leader.
   */
  public static boolean settle(Session session) {
    if (!(session instanceof ForwardingSession forwarding)) {
      return true;
    }
    Route route = forwarding.route();
    return forwarding.locked(() ->
        route.isSettled() || (route.held() == null && route.tryCatchUp() && route.returnToLocal()));
  }
}
