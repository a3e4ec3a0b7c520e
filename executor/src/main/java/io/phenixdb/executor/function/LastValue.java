package io.phenixdb.executor.function;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the result of a costly function for its last argument, such as a compiled pattern while the
 * rows of a batch have the same one. Confined to one thread.
 */
public final class LastValue<K, V> {
  private final Function<K, V> function;
  private @Nullable K key;
  private @Nullable V value;

  /** An empty cache. */
  public LastValue(Function<K, V> function) {
    this.function = function;
  }

  /** The function's result for an argument. */
  public V of(K wanted) {
    V current = value;
    if (current == null || !wanted.equals(key)) {
      current = function.apply(wanted);
      value = current;
      key = wanted;
    }
    return current;
  }
}
