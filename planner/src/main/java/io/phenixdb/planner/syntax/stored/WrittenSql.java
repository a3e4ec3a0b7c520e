package io.phenixdb.planner.syntax.stored;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.expression.JsonPrecedence;
import java.util.function.BiFunction;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Converts the parts of definitions that are kept as they were written between the text of a
 * statement and stored text, which differ in {@link JsonPrecedence}. Stateless.
 */
public final class WrittenSql {
  private WrittenSql() {}

  /** The text under which to store an expression. */
  public static @Nullable String storedExpression(@Nullable String sql) {
    return sql == null ? null : neutral(sql, false, StoredSql::expression);
  }

  /** The text under which to store a query. */
  public static String storedQuery(String sql) {
    return neutral(sql, false, StoredSql::statement);
  }

  /** A stored expression as the statements of a dump must write it. */
  public static String dumpedExpression(String sql) {
    return neutral(sql, true, StoredSql::expression);
  }

  /**
   * A text that has one meaning under both precedences: the text itself if it does, or else its
   * canonical form, in which the operators are function calls.
   *
   * @param tight which precedence the text was written for
   */
  private static String neutral(
      String sql, boolean tight, BiFunction<String, Boolean, SqlNode> parser) {
    if (!sql.contains("->") && !sql.contains("#")) {
      return sql;
    }
    String meant = CanonicalText.of(parser.apply(sql, tight));
    return meant.equals(CanonicalText.of(parser.apply(sql, !tight))) ? sql : meant;
  }
}
