package io.phenixdb.executor.operator;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Values that are computed once a statement, on first use, by whichever thread comes first; others
 * wait for it. A value may need others, which other threads may be computing. Thread-safe.
 */
final class OnceValues {
  private final Map<Object, Once> values = new IdentityHashMap<>();

  private static final class Once {
    private @Nullable Object value;

    private List<?> inputs = List.of();

    synchronized Object get(Supplier<List<?>> current, Supplier<?> compute) {
      Object known = value;
      if (known == null || !inputs.equals(current.get())) {
        known = compute.get();
        value = known;
        inputs = current.get(); // The computation may have set some of them itself.
      }
      return known;
    }
  }

  /**
   * The value of a key, computed on first use.
   *
   * @param key compared by identity
   */
  <T> T get(Object key, Supplier<T> compute) {
    return get(key, List::of, compute);
  }

  /**
   * The same for a value that can become outdated.
   *
   * @param inputs gives what the value is computed from; it is computed again when they differ
   */
  @SuppressWarnings("unchecked")
  <T> T get(Object key, Supplier<List<?>> inputs, Supplier<T> compute) {
    Once once;
    synchronized (values) {
      once = values.computeIfAbsent(key, ignored -> new Once());
    }
    return (T) once.get(inputs, compute);
  }
}
