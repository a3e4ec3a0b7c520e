package io.phenixdb.server.telemetry.store;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Set;

/** Tells the errors that a point causes from those that any other point would have met too. */
public final class Failures {
  /** Connections, conflicts, resources, cancellation and shutdown, I/O, and foreign servers. */
  private static final Set<String> TRANSIENT_CLASSES = Set.of("08", "40", "53", "57", "58", "HV");

  /** A node that is not the leader, an object in use, and a lock timeout. */
  private static final Set<String> TRANSIENT_STATES = Set.of("25006", "55006", "55P03");

  private Failures() {}

  /** Whether the same request may succeed later. */
  public static boolean isTransient(DatabaseException failure) {
    return failure.state() != SqlState.PROTOCOL_VIOLATION
        && (TRANSIENT_CLASSES.contains(failure.code().substring(0, 2))
            || TRANSIENT_STATES.contains(failure.code()));
  }

  /** Returns a failure that the points have caused, and throws any other. */
  static DatabaseException ofPoints(DatabaseException failure) {
    if (isTransient(failure)
        || failure.code().startsWith("28")
        || failure.code().startsWith("XX")) {
      throw failure;
    }
    return failure;
  }
}
