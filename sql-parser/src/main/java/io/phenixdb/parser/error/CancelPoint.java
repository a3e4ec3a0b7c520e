package io.phenixdb.parser.error;

import java.util.function.Supplier;

/**
 * Lets a statement be cancelled while it is parsed and planned. Calcite's classes take no argument
 * for that, so the check is bound to the thread for the duration of a call.
 */
public final class CancelPoint {
  private static final ScopedValue<Runnable> CHECK = ScopedValue.newInstance();

  private CancelPoint() {}

  /**
   * Does some work that may be cancelled.
   *
   * @param check throws when the work has to stop; it is called often
   */
  public static <T> T during(Runnable check, Supplier<T> work) {
    return ScopedValue.where(CHECK, check).call(work::get);
  }

  /** The check of this thread's work, for handing on to another thread. */
  public static Runnable current() {
    return CHECK.isBound() ? CHECK.get() : () -> {};
  }

  /** Throws when the work of this thread has to stop. */
  public static void check() {
    current().run();
  }
}
