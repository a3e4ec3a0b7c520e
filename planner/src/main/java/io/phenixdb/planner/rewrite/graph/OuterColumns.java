package io.phenixdb.planner.rewrite.graph;

import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * The columns of the queries around a GRAPH_TABLE, which conditions inside its paths may read.
 *
 * @param froms the FROM clauses of these queries, the innermost last
 * @param named the queries that WITH names around it, the innermost last
 */
record OuterColumns(List<SqlNode> froms, List<SqlNodeList> named, QueryPlanning queries) {
  OuterColumns {
    froms = List.copyOf(froms);
    named = List.copyOf(named);
  }

  /** The type of a column; 0A000 where it cannot be told before the statement is bound. */
  DataType type(SqlIdentifier column) {
    for (SqlNode from : froms.reversed()) {
      SqlNode item = item(from, column.names.getFirst());
      if (item != null) {
        SqlParserPos position = column.getParserPosition();
        SqlNodeList columns = SqlNodeList.of((SqlNode) column.clone(position));
        SqlNode query = Selects.of(position, columns, CopyingShuttle.copy(item), null);
        for (SqlNodeList with : named.reversed()) {
          query = new SqlWith(position, CopyingShuttle.copy(with), query);
        }
        return queries.columns(query).getFirst().type();
      }
    }
    throw StatementErrors.unsupported(
        column,
        "a condition inside a path cannot read " + column,
        "it sees the path, parameters and columns of the tables in FROM of the queries around");
  }

  /** The item of a FROM clause that has a name, or null. */
  private static @Nullable SqlNode item(@Nullable SqlNode from, String name) {
    return switch (from) {
      case null -> null;
      case SqlJoin join -> {
        SqlNode left = item(join.getLeft(), name);
        yield left == null ? item(join.getRight(), name) : left;
      }
      case SqlIdentifier table -> CatalogNames.last(table).equals(name) ? table : null;
      case SqlCall call when call.getKind() == SqlKind.AS ->
          CatalogNames.last(call.operand(1)).equals(name) ? call : null;
      default -> null;
    };
  }

  /**
   * What an expression names as columns of tables outside, where subqueries in it have no part.
   *
   * @param isVariable whether a name is one of the pattern
   */
  static List<SqlIdentifier> in(SqlNode expression, Predicate<String> isVariable) {
    return Calls.find(expression, SqlIdentifier.class, call -> !isQuery(call)).stream()
        .filter(id -> id.names.size() > 1 && !isVariable.test(id.names.getFirst()))
        .toList();
  }

  /** Whether a call is a query. */
  static boolean isQuery(SqlCall call) {
    return call.getKind().belongsTo(SqlKind.QUERY);
  }
}
