package io.phenixdb.planner.statement.query;

import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlWith;
import org.jspecify.annotations.Nullable;

/**
 * The WITH before a query, apart from it.
 *
 * @param items a list of {@code SqlWithItem}
 * @param body the query behind it, with the order and limit of the whole
 */
public record WithClause(SqlNodeList items, SqlNode body) {

  /** The clause that a query begins with, or null. */
  public static @Nullable WithClause of(SqlNode query) {
    return switch (query) {
      case SqlWith with -> new WithClause(with.withList, with.body);
      case SqlOrderBy ordered when ordered.query instanceof SqlWith with ->
          new WithClause(
              with.withList,
              new SqlOrderBy(
                  ordered.getParserPosition(),
                  with.body,
                  ordered.orderList,
                  ordered.offset,
                  ordered.fetch));
      default -> null;
    };
  }
}
