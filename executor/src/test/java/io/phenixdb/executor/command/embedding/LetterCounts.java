package io.phenixdb.executor.command.embedding;

import io.phenixdb.planner.catalog.embedding.TextEmbedder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.Predicate;

/** The model of these tests: how often a text has the letters a and b. */
public final class LetterCounts implements TextEmbedder {
  /** The texts that get no vector while a thread has bound this. */
  static final ScopedValue<Predicate<String>> REFUSED = ScopedValue.newInstance();

  @Override
  public int dimension() {
    return 2;
  }

  @Override
  public float[] embed(String text) {
    if (REFUSED.isBound() && REFUSED.get().test(text)) {
      throw new DatabaseException(SqlState.IO_ERROR, "no vector for " + text);
    }
    return new float[] {count(text, 'a'), count(text, 'b')};
  }

  private static float count(String text, char letter) {
    return text.chars().filter(each -> each == letter).count();
  }
}
