package io.phenixdb.planner.syntax;

import static org.apache.calcite.sql.parser.SqlParserPos.ZERO;

import io.phenixdb.parser.tree.CopyingShuttle;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.jspecify.annotations.Nullable;

/** Builds a SELECT from {@link Trees}. Confined to one thread. */
public final class SelectBuilder {

  private final List<SqlNode> items = new ArrayList<>();
  private final List<SqlNode> conditions = new ArrayList<>();
  private List<SqlNode> groups = List.of();
  private @Nullable SqlNode from;
  private boolean distinct;

  private SelectBuilder() {}

  /** Begins a query with some items. */
  public static SelectBuilder select(SqlNode... items) {
    return select(List.of(items));
  }

  public static SelectBuilder select(List<SqlNode> items) {
    return new SelectBuilder().items(items);
  }

  /** A join on a condition, or a cross join without one. */
  public static SqlNode joined(SqlNode left, JoinType type, SqlNode right, @Nullable SqlNode on) {
    return new SqlJoin(
        ZERO,
        left,
        SqlLiteral.createBoolean(false, ZERO),
        type.symbol(ZERO),
        right,
        (on == null ? JoinConditionType.NONE : JoinConditionType.ON).symbol(ZERO),
        on);
  }

  /** Appends items. */
  public SelectBuilder items(List<SqlNode> more) {
    items.addAll(more);
    return this;
  }

  /** Appends an item under a name. */
  public SelectBuilder item(SqlNode value, String alias) {
    items.add(Trees.as(value, alias));
    return this;
  }

  public SelectBuilder distinct() {
    distinct = true;
    return this;
  }

  /** Adds an item to FROM; any but the first is a cross join. */
  public SelectBuilder from(SqlNode item) {
    from = from == null ? item : joined(from, JoinType.CROSS, item, null);
    return this;
  }

  public SelectBuilder from(SqlNode item, String alias) {
    return from(Trees.as(item, alias));
  }

  public SelectBuilder join(SqlNode item, SqlNode on) {
    from = joined(Objects.requireNonNull(from), JoinType.INNER, item, on);
    return this;
  }

  public SelectBuilder leftJoin(SqlNode item, SqlNode on) {
    from = joined(Objects.requireNonNull(from), JoinType.LEFT, item, on);
    return this;
  }

  /** Adds a condition unless it is null. */
  public SelectBuilder where(@Nullable SqlNode condition) {
    if (condition != null) {
      conditions.add(condition);
    }
    return this;
  }

  /** Groups the rows unless there are no keys. */
  public SelectBuilder groupBy(List<SqlNode> keys) {
    groups = keys;
    return this;
  }

  /** The query. It shares no call with what it was built from, since binding may change a call. */
  public SqlSelect build() {
    SqlSelect select =
        new SqlSelect(
            ZERO,
            distinct ? SqlNodeList.of(SqlSelectKeyword.DISTINCT.symbol(ZERO)) : null,
            Trees.list(items),
            from,
            conditions.isEmpty() ? null : Trees.and(conditions),
            groups.isEmpty() ? null : Trees.list(groups),
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    return CopyingShuttle.copy(select);
  }
}
