package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.builtin.SparseFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.catalog.builtin.TrigramFunction;
import io.phenixdb.planner.catalog.builtin.UnavailableFunction;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.IndexKey;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of generated columns: expressions over their columns, in the columns' types.
 * Confined to one statement.
 */
final class GeneratedValues {
  private final QueryPlanning planning;
  private final Supplier<Catalog> catalog;
  private final Map<TableDefinition, Map<Integer, Expression>> known = new IdentityHashMap<>();

  GeneratedValues(QueryPlanning planning, Supplier<Catalog> catalog) {
    this.catalog = catalog;
    this.planning = planning;
  }

  /** The expressions of a table by the ordinals of their columns. */
  Map<Integer, Expression> of(TableDefinition table) {
    return known.computeIfAbsent(table, this::planned);
  }

  /**
   * Those that a query may read from their columns. A function may have been replaced since it
   * computed the values of a generated column.
   */
  Map<Integer, Expression> current(TableDefinition table) {
    Map<Integer, Expression> current = new TreeMap<>(of(table));
    current
        .keySet()
        .removeIf(ordinal -> {
          ColumnDefinition column = table.columns().get(ordinal);
          return !column.isHidden() && catalog.get().callsFunction(table, column);
        });
    return current;
  }

  private Map<Integer, Expression> planned(TableDefinition table) {
    Map<Integer, Expression> expressions = new TreeMap<>();
    for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
      ColumnDefinition column = table.columns().get(ordinal);
      // The times of versions are defaults: storage gives them their values.
      if (column.generationSql() instanceof String sql
          && (column.isIndexTerms() || SystemVersioning.words(table, column) == null)) {
        Expression value = orUnavailable(table, column, sql);
        expressions.put(ordinal, column.isIndexCondition() ? trueOrNull(value) : value);
      }
    }
    return expressions;
  }

  /** A Java function that is missing fails only the statements that compute the column. */
  private Expression orUnavailable(TableDefinition table, ColumnDefinition column, String sql) {
    try {
      Expression value = value(table, column, sql);
      return mutableCall(value) instanceof RegisteredFunction function
          ? new Expression.Call(
              new UnavailableFunction(
                  SqlState.INVALID_OBJECT_DEFINITION,
                  "table %s stores results of the Java function %s, which is no longer immutable"
                      .formatted(table.name(), function),
                  "register it as immutable, or drop the index or column that calls it"),
              readColumns(table, sql),
              column.type())
          : value;
    } catch (DatabaseException failure) {
      // The body of a SQL function may call it too, and has no binding that tells.
      if (failure.state() != SqlState.UNDEFINED_FUNCTION) {
        throw failure;
      }
      return new Expression.Call(
          new UnavailableFunction(
              failure.state(), String.valueOf(failure.getMessage()), failure.hint()),
          readColumns(table, sql),
          column.type());
    }
  }

  private Expression value(TableDefinition table, ColumnDefinition column, String sql) {
    SqlNode text =
        StoredExpression.of(
            table.id(),
            sql,
            tree -> {
              SqlNode held = column.isHidden() ? IndexKey.of(tree) : tree;
              return column.isIndexTerms() ? held : Assigned.to(column.type(), held);
            });
    Expression value =
        planning.storedExpression(
            column.isHidden() ? StoredExpression.ofIndex(table, text) : text, table);
    return column.isIndexTerms() ? terms(value, column) : value;
  }

  private static @Nullable RegisteredFunction mutableCall(Expression value) {
    return value instanceof Expression.Call call
            && call.function() instanceof RegisteredFunction function
            && !function.isSteadyFor(Stability.IMMUTABLE)
        ? function
        : Operands.of(value).stream()
            .flatMap(operand -> Stream.ofNullable(mutableCall(operand)))
            .findFirst()
            .orElse(null);
  }

  /** The columns that a text reads according to its binding; without one, all that it could. */
  private List<Expression> readColumns(TableDefinition table, String sql) {
    Binding binding = catalog.get().binding(table.id(), sql);
    List<Expression> read = new ArrayList<>();
    for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
      ColumnDefinition column = table.columns().get(ordinal);
      if (!column.isGenerated()
          && (binding == null || binding.uses(new Reference(table.id(), column.name())))) {
        read.add(new Expression.Column(ordinal, column.type()));
      }
    }
    return read;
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
