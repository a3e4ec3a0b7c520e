package io.phenixdb.planner.syntax.stored;

import io.phenixdb.planner.catalog.context.DefinitionScope;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * A syntax tree node for an expression that is bound by its stored definition, regardless of its
 * context. Immutable.
 */
public final class StoredExpression extends SqlSpecialOperator {
  private final UnaryOperator<PlanningContext> scope;

  private StoredExpression(UnaryOperator<PlanningContext> scope) {
    super("STORED", SqlKind.OTHER);
    this.scope = scope;
  }

  /** A text of a table, domain or function. */
  public static SqlNode of(long ownerId, String sql) {
    return of(ownerId, sql, tree -> tree);
  }

  /** The same with a change of its tree. */
  public static SqlNode of(long ownerId, String sql, UnaryOperator<SqlNode> change) {
    return in(context -> context.bound(ownerId, sql), change.apply(StoredSql.expression(sql)));
  }

  /**
   * A check or a partition's condition, as it is evaluated for the rows that are written to a
   * table.
   */
  public static SqlNode overRows(TableDefinition table, @Nullable Binding binding, String sql) {
    return in(
        context -> context.inside(table.name(), table.id()).bound(binding),
        StoredSql.expression(sql));
  }

  /**
   * The tree of an index's text. No function that it calls follows the session's search path, not
   * even for a temporary table.
   */
  public static SqlNode ofIndex(TableDefinition table, SqlNode text) {
    return in(context -> context.inside(DefinitionScope.of(table.name(), table.id())), text);
  }

  /** The default of a function's parameter. */
  public static SqlNode defaultOf(FunctionDefinition function, String sql) {
    return in(context -> context.inside(function), of(function.id(), sql));
  }

  private static SqlNode in(UnaryOperator<PlanningContext> scope, SqlNode tree) {
    return new StoredExpression(scope).createCall(SqlParserPos.ZERO, tree);
  }

  /** The context of the operand. */
  public PlanningContext inside(PlanningContext outer) {
    return scope.apply(outer);
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    call.operand(0).unparse(writer, leftPrecedence, rightPrecedence);
  }
}
