package io.phenixdb.planner.catalog.embedding;

import io.phenixdb.parser.text.TokenCursor;
import io.phenixdb.storage.catalog.ColumnDefinition;
import org.jspecify.annotations.Nullable;

/** Columns that are {@code GENERATED ALWAYS AS (EMBED_LATER(text))}. Stateless. */
public final class LaterEmbedding {
  /** The name of the function. */
  public static final String FUNCTION = "embed_later";

  private LaterEmbedding() {}

  /** The SQL of the text whose vector a column gets later; null for any other column. */
  public static @Nullable String textOf(ColumnDefinition column) {
    String sql = column.generationSql();
    if (sql == null || column.isHidden()) {
      return null;
    }
    TokenCursor call = new TokenCursor(sql);
    String argument = call.take(FUNCTION) ? call.parenthesized() : null;
    return call.atEnd() ? argument : null;
  }
}
