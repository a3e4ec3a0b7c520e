package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.WireOutput;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a session that travel with its next request, because nothing can observe them
 * before: closing a statement that has no open result, and switching auto-commit where that commits
 * nothing. Each response reports the state that decides this. Thread-safe.
 */
final class DeferredChanges {
  private static final int STATE_FLAGS =
      FrameProtocol.CHANGES_DONE | FrameProtocol.AUTO_COMMIT | FrameProtocol.IN_TRANSACTION;

  private final List<Integer> closed = new ArrayList<>();

  /** How many of {@link #closed} the last request has carried. */
  private int sent;

  /** The value that the server has yet to be told, or null. */
  private @Nullable Boolean wantedAutoCommit;

  /** The server's last report; 0 before the first. */
  private int state;

  /** Whether auto-commit is on, or null if the server has to be asked. */
  synchronized @Nullable Boolean autoCommit() {
    if (wantedAutoCommit != null || state == 0) {
      return wantedAutoCommit;
    }
    return (state & FrameProtocol.AUTO_COMMIT) != 0;
  }

  /** Defers a switch of auto-commit; false if it may commit, and so has to be sent at once. */
  synchronized boolean trySetAutoCommit(boolean on) {
    boolean reported = (state & FrameProtocol.AUTO_COMMIT) != 0;
    boolean commits =
        on && !Boolean.TRUE.equals(autoCommit()) && (state & FrameProtocol.IN_TRANSACTION) != 0;
    if (state == 0 || commits) {
      return false;
    }
    wantedAutoCommit = on == reported ? null : Boolean.valueOf(on);
    return true;
  }

  synchronized void close(int statementId) {
    closed.add(statementId);
  }

  /** Puts the changes before a request. They stay deferred until the server confirms them. */
  synchronized WireOutput wrap(String connectionId, WireOutput request) {
    WireOutput wrapped =
        FrameProtocol.request(FrameProtocol.Operation.AFTER_CHANGES, connectionId)
            .putBoolean(wantedAutoCommit != null)
            .putBoolean(Boolean.TRUE.equals(wantedAutoCommit))
            .putInt(closed.size());
    closed.forEach(wrapped::putInt);
    sent = closed.size();
    return wrapped.putRaw(request.toByteArray(), 0, request.size());
  }

  /** Takes the session's state out of the status of the response to a wrapped request. */
  synchronized void unwrap(byte[] response) {
    if (response.length > 0 && (response[0] & FrameProtocol.CHANGES_DONE) != 0) {
      state = response[0] & STATE_FLAGS;
      response[0] = (byte) (response[0] & ~STATE_FLAGS);
      wantedAutoCommit = null;
      closed.subList(0, sent).clear();
    }
    sent = 0;
  }
}
