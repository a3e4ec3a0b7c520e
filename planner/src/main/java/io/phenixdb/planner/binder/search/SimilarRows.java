package io.phenixdb.planner.binder.search;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.aliased;
import static io.phenixdb.planner.syntax.Trees.atMost;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.less;
import static io.phenixdb.planner.syntax.Trees.minus;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.row;

import io.phenixdb.planner.binder.macro.TableNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * {@code TABLE(SIMILAR_ROWS('t', 0.95, 'embedding'))}: the pairs of rows whose vectors have at
 * least a cosine similarity, as a self join. An index would miss some pairs, so none is used.
 * Stateless.
 */
public final class SimilarRows {
  private static final String NAME = "SIMILAR_ROWS";
  private static final String USAGE = "write SIMILAR_ROWS('table', 0.95, 'column')";

  private SimilarRows() {}

  /** The query that a call stands for. */
  public static SqlNode query(SqlCall call, TableNames tables) {
    int operands = call.operandCount();
    if (operands < 2 || operands > 3) {
      throw wrong(call);
    }
    TableDefinition table = tables.keyedTable(text(call, 0), call.operand(0), NAME);
    ColumnDefinition vector = vector(call, table, operands == 3 ? text(call, 2) : null, USAGE);
    KeyDefinition key = Objects.requireNonNull(table.primaryKey());
    List<String> keys =
        key.columns().stream().map(column -> table.columns().get(column).name()).toList();
    return pairs(name(table.name()), keys, vector.name(), call.operand(1));
  }

  /** Each row {@code a} with each similar row {@code b} that has a greater key. */
  private static SqlNode pairs(
      SqlNode table, List<String> keys, String vector, SqlNode similarity) {
    SqlNode distance = call("cosine_distance", name("a", vector), name("b", vector));
    return select(columns("a", keys))
        .items(aliased(columns("b", keys), keys.stream().map(key -> "similar_" + key).toList()))
        .item(minus(number(1), distance), "similarity")
        .from(table, "a")
        .from(table, "b")
        .where(less(key("a", keys), key("b", keys)))
        .where(atMost(distance, minus(number(1), similarity)))
        .build();
  }

  private static SqlNode key(String alias, List<String> keys) {
    return keys.size() == 1 ? name(alias, keys.getFirst()) : row(columns(alias, keys));
  }

  /** The vector column of a name, or else the only one. */
  static ColumnDefinition vector(
      SqlCall call, TableDefinition table, @Nullable String name, String usage) {
    List<ColumnDefinition> vectors =
        table.columns().stream()
            .filter(column -> column.type().kind() == TypeKind.VECTOR && !column.isHidden())
            .filter(column -> name == null || column.name().equals(name))
            .toList();
    if (vectors.size() != 1) {
      throw StatementErrors.at(
          call,
          SqlState.UNDEFINED_COLUMN,
          "table "
              + table.name()
              + (name == null
                  ? " has " + vectors.size() + " columns of vectors"
                  : " has no column \"" + name + "\" of vectors"),
          usage);
    }
    return vectors.getFirst();
  }

  private static String text(SqlCall call, int operand) {
    if (call.operand(operand) instanceof SqlCharStringLiteral literal) {
      return Objects.requireNonNull(literal.getValueAs(String.class));
    }
    throw wrong(call.operand(operand));
  }

  private static RuntimeException wrong(SqlNode place) {
    return StatementErrors.at(
        place,
        SqlState.UNDEFINED_FUNCTION,
        "SIMILAR_ROWS takes a table, a similarity and, where it has several, a column of vectors",
        USAGE);
  }
}
