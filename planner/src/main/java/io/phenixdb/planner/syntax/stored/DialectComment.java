package io.phenixdb.planner.syntax.stored;

import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Dialect;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredTexts;
import java.util.List;
import java.util.function.Predicate;

/**
 * The comment that keeps the standard dialect of a definition in pg_dump's script, which runs on
 * the PostgreSQL port. PostgreSQL ignores it. Stateless.
 */
public final class DialectComment {
  private static final String COMMENT = "/* phenixdb: standard */";

  private DialectComment() {}

  /**
   * The comment and a blank if all texts of one statement have the standard dialect; else nothing.
   */
  public static String of(Catalog catalog, long ownerId, Predicate<StoredText> inStatement) {
    List<StoredText> texts = StoredTexts.of(catalog, ownerId).stream().filter(inStatement).toList();
    return !texts.isEmpty()
            && texts.stream()
                .allMatch(text ->
                    catalog.binding(ownerId, text.sql()) instanceof Binding binding
                        && binding.dialect() == Dialect.STANDARD)
        ? COMMENT + " "
        : "";
  }

  /** A statement or a clause with a result of {@link #of} behind its first word. */
  public static String insert(String comment, String statement) {
    return statement.replaceFirst(" ", " " + comment);
  }

  /** Whether a statement has the comment, outside of strings and names. */
  public static boolean isIn(String sql) {
    if (sql.contains(COMMENT)) {
      for (SqlTokens token = new SqlTokens(sql); token.next(); ) {
        if (token.text().equals(COMMENT)) {
          return true;
        }
      }
    }
    return false;
  }
}
