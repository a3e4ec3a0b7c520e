package io.phenixdb.executor.function;

import java.nio.charset.StandardCharsets;

/**
 * Turns a text argument into what a function works with: a parsed format, a time zone, a compiled
 * pattern. {@link Arguments#prepared} keeps the result for as long as the text stays the same,
 * across rows, batches and executions of the plan.
 *
 * <p>The result must depend on the text and on this object alone, never on the session. Equal
 * preparations share results. So a preparation is a reference to a static method, or a record that
 * holds its options.
 */
@FunctionalInterface
public interface Preparation<T> {
  /** Prepares a text in UTF-8, which no one changes afterwards. Errors are not kept. */
  T prepare(byte[] text);

  /** Whether threads may share a result. Otherwise each batch prepares its own. */
  default boolean isThreadSafe() {
    return true;
  }

  /** A preparation of the decoded text. */
  @FunctionalInterface
  interface OfText<T> extends Preparation<T> {
    T read(String text);

    @Override
    default T prepare(byte[] text) {
      return read(new String(text, StandardCharsets.UTF_8));
    }
  }
}
