package io.phenixdb.executor.session;

import org.jspecify.annotations.Nullable;

/**
 * Identifies the caller of a session: a local thread, or one thread of a remote client. A caller
 * who has locked a row in one session does not wait for it in another one, which would be a
 * self-deadlock.
 */
public final class Caller {
  private static final ScopedValue<Object> REMOTE = ScopedValue.newInstance();

  private Caller() {}

  /** The current caller. */
  public static Object current() {
    return REMOTE.isBound() ? REMOTE.get() : Thread.currentThread();
  }

  /** Runs an action on behalf of a caller other than this thread. */
  public static <T extends @Nullable Object, X extends Throwable> T callAs(
      Object caller, ScopedValue.CallableOp<T, X> call) throws X {
    return ScopedValue.where(REMOTE, caller).call(call);
  }
}
