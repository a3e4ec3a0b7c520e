package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.Identity;
import io.phenixdb.executor.session.SessionRegistry.SessionInfo;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds a session to the lifetime and the rate of its token, if it has one. Thread-safe. */
final class SessionToken {
  private final Identity identity;
  private final boolean hasToken;
  private final SessionServices services;
  private final SessionInfo session;
  private final Runnable check = this::endInBackground;

  /** The roles and tokens among which the token was last found valid. */
  private volatile @Nullable AccessControl confirmed;

  /** The token and those that it derives from, as far as they have a rate. */
  private final List<TokenDefinition> rated = new ArrayList<>();

  /**
   * Admits a session.
   *
   * @throws DatabaseException 28000 if the token is no longer valid
   */
  SessionToken(Identity identity, SessionServices services, SessionInfo session) {
    this.identity = identity;
    this.hasToken = identity.token() != null;
    this.services = services;
    this.session = session;
    AccessControl access = services.engine().catalog().access();
    if (identity.lapse(access, services.clock().millis()) instanceof String reason) {
      throw new DatabaseException(SqlState.INVALID_AUTHORIZATION, reason);
    }
    TokenDefinition token =
        identity.token() instanceof Identity.Token own ? access.token(own.name()) : null;
    for (; token != null && token.limits().rate() > 0; token = access.token(token.parent())) {
      rated.add(token);
    }
  }

  Identity identity() {
    return identity;
  }

  /** Lets the session end with its token even while it is idle, or while a statement runs. */
  void watch() {
    if (hasToken) {
      services.registry().tokens().watch(check);
    }
  }

  void close() {
    services.registry().tokens().forget(check);
  }

  /** Why the session must end, or null. O(1) while roles and tokens stay the same. */
  @SuppressWarnings("ReferenceEquality")
  @Nullable String lapse() {
    if (!(identity.token() instanceof Identity.Token token)) {
      return null;
    }
    AccessControl access = services.engine().catalog().access();
    long now = services.clock().millis();
    if (access == confirmed && now < token.expiresMillis()) {
      return null;
    }
    String reason = identity.lapse(access, now);
    confirmed = reason == null ? access : null;
    return reason;
  }

  /** Ending waits for the session's statement, which must not delay the end of other sessions. */
  private void endInBackground() {
    if (lapse() instanceof String reason) {
      close();
      Thread.ofVirtual().name("phenix-end-session").start(() -> session.end(reason));
    }
  }

  /** Whether a statement may run without {@link #count}. */
  boolean isUnchecked() {
    return !hasToken || (rated.isEmpty() && lapse() == null);
  }

  /** Counts a statement; 53400 if it exceeds a rate. A transaction can always be ended. */
  void count(PreparedPlan plan) {
    if (!rated.isEmpty()
        && !(plan.planned() instanceof Command.Commit
            || plan.planned() instanceof Command.Rollback
            || plan.planned() instanceof Command.TwoPhase)) {
      rated.forEach(token -> services.registry().tokens().count(token, services.clock().millis()));
    }
  }
}
