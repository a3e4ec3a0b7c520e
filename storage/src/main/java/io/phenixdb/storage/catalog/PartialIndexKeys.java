package io.phenixdb.storage.catalog;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The expression keys of partial indexes. Such an expression may fail for the rows that its index
 * excludes, so its hidden column holds {@code CASE WHEN predicate THEN expression ELSE NULL END}.
 * Indexes of release fa9bea57 and earlier have the bare expression. Stateless.
 */
public final class PartialIndexKeys {
  private static final String SUFFIX = " ELSE NULL END";

  /** A quoted text or name, or a word that structures a CASE. */
  private static final Pattern TOKEN =
      Pattern.compile("'[^']*+'|\"[^\"]*+\"|\\b(?:CASE|WHEN|END)\\b");

  private PartialIndexKeys() {}

  /**
   * A column of an index, with its expression as the user wrote it.
   *
   * @param indexColumns the ordinals of all columns of the index, including that of its predicate
   */
  public static ColumnDefinition asWritten(
      TableDefinition table, List<Integer> indexColumns, int ordinal) {
    ColumnDefinition column = table.columns().get(ordinal);
    String sql = column.generationSql();
    if (sql == null || !column.isHidden() || !sql.endsWith(SUFFIX)) {
      return column;
    }
    String open = sql.substring(0, sql.length() - SUFFIX.length());
    return indexColumns.stream()
        .map(table.columns()::get)
        .filter(ColumnDefinition::isIndexCondition)
        .map(predicate -> "CASE WHEN " + predicate.generationSql() + " THEN ")
        .filter(open::startsWith)
        .map(prefix -> open.substring(prefix.length()))
        .filter(PartialIndexKeys::isOneExpression)
        .findFirst()
        .map(column::generatedAs)
        .orElse(column);
  }

  /** The {@link ColumnDefinition#title} of a column in plans and messages. */
  public static String title(TableDefinition table, int ordinal) {
    return asWritten(table, IntStream.range(0, table.columns().size()).boxed().toList(), ordinal)
        .title();
  }

  /** False for a text that continues or ends the CASE around it. */
  private static boolean isOneExpression(String sql) {
    int depth = 0;
    for (Matcher token = TOKEN.matcher(sql); token.find(); ) {
      String word = token.group();
      if (depth == 0 && (word.equals("WHEN") || word.equals("END"))) {
        return false;
      }
      depth += word.equals("CASE") ? 1 : word.equals("END") ? -1 : 0;
    }
    return true;
  }
}
