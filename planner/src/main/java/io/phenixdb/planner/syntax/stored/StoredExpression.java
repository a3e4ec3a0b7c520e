package io.phenixdb.planner.syntax.stored;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * In a syntax tree: an expression that is bound as its definition says, wherever it stands.
 * Immutable.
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

  /** A condition over the partition keys of a table. */
  public static SqlNode overPartitionKeys(TableDefinition table, SqlNode condition) {
    List<String> keys =
        Objects.requireNonNull(table.partitioning())
            .levels()
            .flatMap(level -> level.expressions().stream())
            .toList();
    return in(
        context -> {
          List<Binding> all =
              keys.stream()
                  .flatMap(sql -> Stream.ofNullable(context.catalog().binding(table.id(), sql)))
                  .toList();
          return context.bound(
              all.size() < keys.size()
                  ? null
                  : new Binding(
                      table.id(),
                      "",
                      all.isEmpty() ? null : all.getFirst().dialect(),
                      all.stream().flatMap(each -> each.references().stream()).toList()));
        },
        condition);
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
