package io.phenixdb.parser.expression;

import java.util.function.Supplier;

/**
 * The precedence of the operators that access JSON values, such as {@code ->>}. In a statement they
 * bind as {@code ||} does, as in PostgreSQL. In the stored text of a definition they bind as {@code
 * *} does, which is the meaning that such texts were stored with. Stateless.
 */
public final class JsonPrecedence {
  private static final ScopedValue<Boolean> TIGHT = ScopedValue.newInstance();

  private JsonPrecedence() {}

  /** Does work that parses texts, with the precedence of stored texts if {@code tight}. */
  public static <T> T parsing(boolean tight, Supplier<T> work) {
    return ScopedValue.where(TIGHT, tight).call(work::get);
  }

  /** Whether the text that is being parsed has the precedence of stored texts. */
  public static boolean isTight() {
    return TIGHT.orElse(false);
  }
}
