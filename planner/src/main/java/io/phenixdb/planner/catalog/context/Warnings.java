package io.phenixdb.planner.catalog.context;

import io.phenixdb.storage.error.DatabaseException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The warnings of the statement that the current thread plans or runs.
 *
 * <p>They report input that is accepted although PostgreSQL refuses it. A cached plan keeps the
 * warnings of its planning, so that each execution reports them.
 */
public final class Warnings {
  private static final ScopedValue<Consumer<String>> RECEIVER = ScopedValue.newInstance();

  private Warnings() {}

  /** A result, and the distinct warnings that were raised while it was computed. */
  public record Collected<T>(T value, List<String> warnings) {
    /** Raises the warnings again and returns the value. */
    public T replay() {
      warnings.forEach(Warnings::raise);
      return value;
    }
  }

  /** Warns the client. Outside of a statement, this has no effect. */
  public static void raise(String message) {
    if (RECEIVER.isBound()) {
      RECEIVER.get().accept(message);
    }
  }

  /** Runs a check, and turns its error into a warning. */
  public static void insteadOfError(Runnable check) {
    try {
      check.run();
    } catch (DatabaseException error) {
      // Other classes, such as a cancellation, are no findings of the check.
      if (!error.state().code().startsWith("22") && !error.state().code().startsWith("42")) {
        throw error;
      }
      raise(String.valueOf(error.getMessage()));
    }
  }

  /** Does some work, and passes its warnings to a receiver. */
  public static <T> T reportingTo(Consumer<String> receiver, Supplier<T> work) {
    return ScopedValue.where(RECEIVER, receiver).call(work::get);
  }

  /** Does some work, and keeps its warnings. */
  public static <T> Collected<T> collect(Supplier<T> work) {
    Set<String> raised = new LinkedHashSet<>();
    T value = reportingTo(raised::add, work);
    return new Collected<>(value, List.copyOf(raised));
  }
}
