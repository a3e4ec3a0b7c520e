package io.phenixdb.parser.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Makes the queries that other statements are planned as. Stateless. */
public final class Selects {
  private Selects() {}

  /** {@code SELECT items FROM from WHERE condition}; the two latter where they are given. */
  public static SqlSelect of(
      SqlParserPos position,
      SqlNodeList items,
      @Nullable SqlNode from,
      @Nullable SqlNode condition) {
    return new SqlSelect(
        position,
        null,
        items,
        from,
        condition,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        SqlNodeList.EMPTY);
  }

  /** {@code SELECT * FROM from}. */
  public static SqlSelect all(SqlNode from) {
    SqlParserPos position = from.getParserPosition();
    return of(position, SqlNodeList.of(SqlIdentifier.star(position)), from, null);
  }

  /** The same without a position. */
  public static SqlSelect of(
      List<? extends SqlNode> items, @Nullable SqlNode from, @Nullable SqlNode condition) {
    return of(SqlParserPos.ZERO, new SqlNodeList(items, SqlParserPos.ZERO), from, condition);
  }
}
