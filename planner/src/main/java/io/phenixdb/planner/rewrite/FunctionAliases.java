package io.phenixdb.planner.rewrite;

import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.rewrite.call.TextOperators;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * {@code SELECT e ->> 'a' FROM json_array_elements(j) AS e}: the alias of a function whose rows
 * have one column, named {@code value}, stands for that column. That of a text query, {@code FROM
 * t, to_tsquery(?) AS q}, stands for the query itself, which an index can look for. Used for one
 * query.
 */
final class FunctionAliases extends SqlShuttle {
  private static final String COLUMN = "value";

  /** What each alias stands for. */
  private final Map<String, SqlNode> aliases;

  private FunctionAliases(Map<String, SqlNode> aliases) {
    this.aliases = aliases;
  }

  /**
   * Names the columns in a query and in the order of its rows.
   *
   * @param order its ORDER BY, or null
   */
  static void resolve(SqlSelect select, @Nullable SqlNodeList order, TableNames tables) {
    Map<String, SqlNode> aliases = new HashMap<>();
    collect(select.getFrom(), false, aliases);
    if (aliases.isEmpty()) {
      return;
    }
    // A column of that name comes first.
    for (FromItems.Item item : FromItems.of(select.getFrom(), tables).items()) {
      TableDefinition table = item.table();
      aliases.keySet().removeIf(alias -> table != null && table.columnOrdinal(alias) >= 0);
    }
    FunctionAliases names = new FunctionAliases(aliases);
    names.resolveFrom(select.getFrom());
    List<SqlNode> items = new ArrayList<>();
    for (SqlNode item : select.getSelectList()) {
      SqlNode named = names.named(item);
      items.add(
          named != item && item instanceof SqlIdentifier alias
              ? SqlStdOperatorTable.AS.createCall(item.getParserPosition(), named, alias)
              : named);
    }
    select.setSelectList(new SqlNodeList(items, select.getSelectList().getParserPosition()));
    if (select.getWhere() != null) {
      select.setWhere(names.named(select.getWhere()));
    }
    if (select.getGroup() != null) {
      select.getGroup().replaceAll(names::named);
    }
    if (select.getHaving() != null) {
      select.setHaving(names.named(select.getHaving()));
    }
    if (order != null) {
      order.replaceAll(names::named);
    }
  }

  /** Below an outer join a query may be NULL. */
  private static void collect(@Nullable SqlNode from, boolean outer, Map<String, SqlNode> aliases) {
    if (from instanceof SqlJoin join) {
      JoinType type = join.getJoinType();
      boolean inner = type == JoinType.COMMA || type == JoinType.CROSS || type == JoinType.INNER;
      collect(join.getLeft(), outer || (!inner && type != JoinType.LEFT), aliases);
      collect(join.getRight(), outer || !inner, aliases);
    } else if (from instanceof SqlCall alias
        && alias.getKind() == SqlKind.AS
        && alias.operandCount() == 2
        && function(alias.operand(0)) instanceof SqlCall call) {
      SqlIdentifier name = alias.operand(1);
      String function = call.getOperator().getName().toLowerCase(Locale.ROOT);
      if (function.matches("jsonb?_array_elements(_text)?")) {
        aliases.put(name.getSimple(), name.plus(COLUMN, name.getParserPosition()));
      } else if (TextOperators.isQuery(call) && isConstant(call) && !outer) {
        aliases.put(name.getSimple(), call);
      }
    }
  }

  private static boolean isConstant(SqlNode node) {
    return node instanceof SqlCall call
        ? (TextOperators.isQuery(call) || call.getKind() == SqlKind.CAST)
            && call.getOperandList().stream().allMatch(FunctionAliases::isConstant)
        : !(node instanceof SqlIdentifier);
  }

  /** The call of a function in FROM, or null. */
  private static @Nullable SqlNode function(SqlNode item) {
    return switch (item.getKind()) {
      case LATERAL -> function(((SqlCall) item).operand(0));
      case COLLECTION_TABLE -> ((SqlCall) item).operand(0);
      default -> null;
    };
  }

  /** Functions in FROM, and conditions of joins, may read functions before them. */
  private void resolveFrom(@Nullable SqlNode from) {
    switch (from) {
      case SqlJoin join -> {
        resolveFrom(join.getLeft());
        resolveFrom(join.getRight());
        SqlNode condition = join.getCondition();
        if (condition != null && !(condition instanceof SqlNodeList)) {
          join.setOperand(5, named(condition));
        }
      }
      case SqlCall alias when alias.getKind() == SqlKind.AS -> resolveFrom(alias.operand(0));
      case SqlCall lateral when lateral.getKind() == SqlKind.LATERAL ->
          resolveFrom(lateral.operand(0));
      case SqlCall table when table.getKind() == SqlKind.COLLECTION_TABLE ->
          table.setOperand(0, named(table.operand(0)));
      case null, default -> {}
    }
  }

  private SqlNode named(SqlNode expression) {
    SqlNode named = expression.accept(this);
    return named == null ? expression : named;
  }

  @Override
  public SqlNode visit(SqlIdentifier name) {
    SqlNode meant = name.isSimple() ? aliases.get(name.getSimple()) : null;
    return meant == null ? name : CopyingShuttle.copy(meant);
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    if (call.isA(SqlKind.QUERY)) {
      return call;
    }
    if (call.getKind() == SqlKind.AS) {
      return call.getOperator()
          .createCall(call.getParserPosition(), named(call.operand(0)), call.operand(1));
    }
    return super.visit(call);
  }
}
