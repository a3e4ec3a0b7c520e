package io.phenixdb.planner.embedding;

import io.phenixdb.storage.catalog.ColumnDefinition;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Columns that are {@code GENERATED ALWAYS AS (EMBED_LATER(text))}. Stateless. */
public final class LaterEmbedding {
  /** The name of the function. */
  public static final String FUNCTION = "embed_later";

  private static final Pattern CALL =
      Pattern.compile(FUNCTION + "\\((.*)\\)", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  private LaterEmbedding() {}

  /** The SQL of the text whose vector a column gets later; null for any other column. */
  public static @Nullable String textOf(ColumnDefinition column) {
    String sql = column.generationSql();
    Matcher call = sql == null || column.isHidden() ? null : CALL.matcher(sql);
    return call != null && call.matches() ? call.group(1) : null;
  }
}
