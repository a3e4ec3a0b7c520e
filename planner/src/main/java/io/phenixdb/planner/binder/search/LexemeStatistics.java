package io.phenixdb.planner.binder.search;

import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/** {@code ts_stat(query [, weights])} as a query that counts the lexemes of a column. Stateless. */
public final class LexemeStatistics {
  private LexemeStatistics() {}

  /**
   * The query of a call.
   *
   * @param prepared applies the rewrites of a statement to the query in the first argument
   */
  public static SqlNode query(SqlCall call, UnaryOperator<SqlNode> prepared) {
    if (call.operandCount() < 1
        || call.operandCount() > 2
        || !(call.operand(0) instanceof SqlCharStringLiteral text)) {
      throw StatementErrors.unsupported(
          call, "ts_stat takes a query as a string literal, and optional weights", null);
    }
    SqlNode vector = Trees.name("$documents", "$vector");
    if (call.operandCount() == 2) {
      vector =
          Trees.call(
              "ts_filter",
              vector,
              Trees.call("string_to_array", call.operand(1), Trees.nullOf(DataType.VARCHAR)));
    }
    SqlNode entries =
        Trees.call("coalesce", Trees.call("cardinality", Trees.name("positions")), Trees.number(1));
    return SelectBuilder.select()
        .item(Trees.name("lexeme"), "word")
        .item(Trees.cast(Trees.call("count", Trees.name("lexeme")), DataType.INTEGER), "ndoc")
        .item(Trees.cast(Trees.call("sum", entries), DataType.INTEGER), "nentry")
        .from(
            Trees.as(
                prepared.apply(StoredSql.query(text.getValueAs(String.class))),
                "$documents",
                List.of("$vector")))
        .from(Trees.apply(SqlStdOperatorTable.UNNEST, vector))
        .groupBy(List.of(Trees.name("lexeme")))
        .build();
  }
}
