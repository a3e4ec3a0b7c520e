package io.phenixdb.storage.runtime.schedule;

import org.jspecify.annotations.Nullable;

/**
 * A period in which a thread waits for another session, for its client or for time to pass. The
 * thread gives up its {@link Claim} meanwhile, so that waiters cannot keep out the session that
 * they wait for. Confined to the thread.
 */
public final class Waiting implements AutoCloseable {
  private static final ScopedValue<Claim> CLAIM = ScopedValue.newInstance();

  private final @Nullable Claim suspended;

  /** A share of a limited resource that a thread needs only while it works. */
  public interface Claim {
    /** Gives the share to others, and returns whether {@link #resume} must follow. */
    boolean suspend();

    /** Takes the share again. It must not wait, because the thread may now hold a lock. */
    void resume();
  }

  private Waiting(@Nullable Claim suspended) {
    this.suspended = suspended;
  }

  /** Runs work whose waits suspend a claim. */
  public static <T extends @Nullable Object, X extends Throwable> T holding(
      Claim claim, ScopedValue.CallableOp<T, X> work) throws X {
    return ScopedValue.where(CLAIM, claim).call(work);
  }

  /** Begins a wait of the calling thread, which closes the result when it works again. */
  public static Waiting begin() {
    return new Waiting(CLAIM.isBound() && CLAIM.get().suspend() ? CLAIM.get() : null);
  }

  @Override
  public void close() {
    if (suspended != null) {
      suspended.resume();
    }
  }
}
