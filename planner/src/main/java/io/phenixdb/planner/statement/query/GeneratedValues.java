package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.SparseFunction;
import io.phenixdb.planner.catalog.builtin.TrigramFunction;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.calcite.sql.SqlNode;

/**
 * The definitions of generated columns: expressions over their columns, in the columns' types.
 * Confined to one statement.
 */
final class GeneratedValues {
  private final QueryPlanning planning;
  private final Map<TableDefinition, Map<Integer, Expression>> known = new IdentityHashMap<>();

  GeneratedValues(QueryPlanning planning) {
    this.planning = planning;
  }

  /** The expressions of a table by the ordinals of their columns. */
  Map<Integer, Expression> of(TableDefinition table) {
    return known.computeIfAbsent(table, this::planned);
  }

  private Map<Integer, Expression> planned(TableDefinition table) {
    Map<Integer, Expression> expressions = new TreeMap<>();
    for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
      ColumnDefinition column = table.columns().get(ordinal);
      String sql = column.generationSql();
      // The times of versions are defaults: storage gives them their values.
      if (sql != null && column.isIndexTerms()) {
        expressions.put(
            ordinal,
            terms(planning.storedExpression(StoredExpression.of(table.id(), sql), table), column));
      } else if (sql != null && SystemVersioning.words(table, column) == null) {
        SqlNode converted =
            StoredExpression.of(table.id(), sql, tree -> Assigned.to(column.type(), tree));
        Expression value = planning.storedExpression(converted, table);
        expressions.put(ordinal, column.isIndexCondition() ? trueOrNull(value) : value);
      }
    }
    return expressions;
  }

  /** The terms of an array are its elements. */
  private static Expression terms(Expression value, ColumnDefinition column) {
    if (Casts.isText(value.type())) {
      return new Expression.Call(TrigramFunction.TRIGRAM_TERMS, List.of(value), column.type());
    }
    if (value.type().is(ExtendedKind.SPARSEVEC)) {
      return new Expression.Call(SparseFunction.SPARSE_TERMS, List.of(value), column.type());
    }
    if (value.type().kind() == TypeKind.JSON) {
      return new Expression.Call(JsonFunction.JSON_TERMS, List.of(value), column.type());
    }
    return value.type().equals(column.type().uncollated())
        ? value
        : new Expression.Cast(value, column.type(), false);
  }

  private static Expression trueOrNull(Expression condition) {
    DataType type = DataType.BOOLEAN;
    return new Expression.Case(
        List.of(condition),
        List.of(new Expression.Constant(1L, type)),
        new Expression.Constant(null, type),
        type);
  }
}
