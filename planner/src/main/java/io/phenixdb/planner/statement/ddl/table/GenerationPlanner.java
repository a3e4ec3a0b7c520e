package io.phenixdb.planner.statement.ddl.table;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.embedding.LaterEmbedding;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.KeyTypes;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans the expressions of generated columns. They read other columns of their row and nothing
 * else, so that what was stored stays true.
 */
public record GenerationPlanner(DdlScope scope) {

  /**
   * The canonical text of an expression, without the table's own name before columns.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 0A000 for a subquery, 42P02 for a parameter
   */
  static String text(SqlNode expression, String tableName) {
    return CanonicalText.of(DdlScope.overOneRow(expression, tableName, "a generated column"));
  }

  /**
   * Checks the generated columns of a table whose columns and constraints are complete.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 42P17 for what a generated column cannot
   *     read, 42804 for an expression of another type
   */
  public void check(SqlNode place, TableDefinition table) {
    for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
      ColumnDefinition column = table.columns().get(ordinal);
      if (column.generationSql() != null && SystemVersioning.words(table, column) == null) {
        check(place, table, column, expression(table, column.generationSql()));
      }
    }
  }

  private void check(
      SqlNode place, TableDefinition table, ColumnDefinition column, Expression expression) {
    if (!column.isIndexTerms() && !KeyTypes.areAssignable(expression.type(), column.type())) {
      throw StatementErrors.at(
          place,
          SqlState.DATATYPE_MISMATCH,
          "column \"%s\" is %s but its expression is %s"
              .formatted(column.name(), column.type(), expression.type()),
          "write a CAST");
    }
    refuseSystemColumns(place, table, expression, what(column));
    if (!isImmutable(table, requireNonNull(column.generationSql()), expression)) {
      throw invalid(
          place,
          column,
          "its expression depends on more than the row: on the moment, the session or chance");
    }
    int later = laterCalls(expression);
    boolean whole =
        LaterEmbedding.textOf(column) != null
            && expression instanceof Expression.Call call
            && call.function() == SearchFunction.EMBED_LATER;
    if (later > (whole ? 1 : 0)) {
      throw invalid(place, column, "EMBED_LATER(text) must be all that a column is generated as");
    }
    Set<Integer> read = ColumnPositions.of(expression);
    for (int other : read) {
      if (table.columns().get(other).isGenerated()) {
        throw invalid(
            place, column, "it reads the generated column " + table.columns().get(other).name());
      }
    }
  }

  /** Fails with 42P10 if an expression reads what a row has only once it is stored, like xmin. */
  static void refuseSystemColumns(
      SqlNode place, TableDefinition table, Expression expression, String what) {
    if (ColumnPositions.of(expression).stream().anyMatch(read -> read >= table.columns().size())) {
      throw StatementErrors.at(
          place, SqlState.INVALID_COLUMN_REFERENCE, what + " cannot read a system column");
    }
  }

  private static int laterCalls(Expression value) {
    boolean own =
        value instanceof Expression.Call call && call.function() == SearchFunction.EMBED_LATER;
    return (own ? 1 : 0)
        + Operands.of(value).stream().mapToInt(GenerationPlanner::laterCalls).sum();
  }

  private static RuntimeException invalid(SqlNode place, ColumnDefinition column, String why) {
    return StatementErrors.at(
        place, SqlState.INVALID_OBJECT_DEFINITION, what(column) + " is not possible: " + why);
  }

  private static String what(ColumnDefinition column) {
    return column.isHidden()
        ? "an index over " + column.title()
        : "the generated column " + column.name();
  }

  /**
   * Whether the expression of a text is immutable by what it computes, or by the declarations of
   * its functions.
   */
  boolean isImmutable(TableDefinition table, String sql, Expression expression) {
    return Immutability.isImmutable(expression)
        || scope.queries().isImmutable(StoredExpression.of(table.id(), sql), table);
  }

  /** An expression over a table's columns, in its own type. */
  public Expression expression(TableDefinition table, String sql) {
    return scope
        .queries()
        .expression(StoredExpression.of(table.id(), sql), table, table.name().name());
  }
}
