package io.phenixdb.storage.engine;

import java.util.function.Supplier;

/**
 * Lets a wait for an object store or another node end when its statement is cancelled or times out.
 * Stateless.
 */
public final class RemoteWait {
  private static final ScopedValue<Runnable> CHECK = ScopedValue.newInstance();

  private RemoteWait() {}

  /**
   * Reads something.
   *
   * @param check throws when there is no more use in waiting
   */
  public static <T> T checking(Runnable check, Supplier<T> read) {
    return ScopedValue.where(CHECK, check).call(read::get);
  }

  /** As {@link #checking}, for work without a result. */
  public static void run(Runnable check, Runnable work) {
    ScopedValue.where(CHECK, check).run(work);
  }

  /** Does work that must reach its outcome even if its statement is cancelled. */
  public static <T> T uninterruptibly(Supplier<T> work) {
    return CHECK.isBound() ? checking(() -> {}, work) : work.get();
  }

  /** Throws when there is no more use in waiting. */
  public static void check() {
    if (CHECK.isBound()) {
      CHECK.get().run();
    }
  }

  /** Work for another thread, which makes the checks of this one. */
  public static <T> Supplier<T> inherited(Supplier<T> work) {
    if (!CHECK.isBound()) {
      return work;
    }
    Runnable check = CHECK.get();
    return () -> checking(check, work);
  }
}
