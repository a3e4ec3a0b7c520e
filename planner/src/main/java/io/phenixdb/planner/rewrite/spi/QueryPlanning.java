package io.phenixdb.planner.rewrite.spi;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Validates and plans queries and expressions within one statement; types of parameters met on the
 * way are remembered for the whole statement.
 */
public interface QueryPlanning {

  /** Plans a query (SELECT, VALUES, WITH, set operation). */
  PlannedStatement.Query query(SqlNode query);

  /** Binds a query for inspection. It needs no privileges, has no policies, and must not run. */
  RelNode described(SqlNode query);

  /** Validates a query and tells its columns without planning it. */
  List<PlannedStatement.ResultColumn> columns(SqlNode query);

  /**
   * The same for a new table. A computed DECIMAL becomes NUMERIC, so that its scale does not round
   * later values.
   */
  List<PlannedStatement.ResultColumn> tableColumns(SqlNode query);

  /**
   * Plans a scalar expression over the columns of a table.
   *
   * @param alias the name by which the expression may qualify the columns
   * @return an expression whose column positions are ordinals of the table
   */
  Expression expression(SqlNode expression, TableDefinition table, String alias);

  /**
   * Whether an expression over a table is immutable. The declaration of a function as IMMUTABLE
   * counts, whatever its body does.
   */
  boolean isImmutable(SqlNode expression, TableDefinition table);

  /**
   * Plans an expression that the catalog keeps for a table: a policy, a check or a generated
   * column. Its names do not depend on the session.
   */
  Expression storedExpression(SqlNode expression, TableDefinition table);

  /** As {@link #expression}, for one whose subqueries may read the row. */
  Expression correlated(SqlNode expression, TableDefinition table, String alias);

  /** A table under an alias as a FROM item, with the rows that its policies let the user update. */
  SqlNode toUpdate(TableDefinition table, String alias);

  /** Plans a row policy over one row of its table. Its subqueries may read that row. */
  Expression policyCondition(SqlNode condition, TableDefinition table);

  /** Plans the only column of a bound projection, over the first operator below that is none. */
  Expression rowExpression(RelNode projection);

  /** Whether two expressions over a table, as this session reads them, compute the same. */
  default boolean areEquivalent(String first, String second, TableDefinition table) {
    String alias = table.name().name();
    try {
      return first.equals(second)
          || expression(StoredSql.expression(first), table, alias)
              .equals(expression(StoredSql.expression(second), table, alias));
    } catch (DatabaseException invalid) {
      return false;
    }
  }

  /** The type of an expression over the columns of a table, with its collation. */
  DataType typeOf(SqlNode expression, TableDefinition table);

  /** The row policies of a table that are in force for the acting user, or null. */
  @Nullable RowConditions policies(TableDefinition table);

  /** The storage type that a type in SQL text stands for. */
  DataType type(SqlDataTypeSpec type);

  /** Validates a query, which stays as it is, and tells what its names mean. */
  ResolvedNames resolvedNames(SqlNode query);

  /** Binds a query and records the findings, which remain if that fails. */
  void resolve(SqlNode query, ResolvedNames names, boolean inlinesFunctions);

  /** Planning of other queries in another context. */
  QueryPlanning in(PlanningContext other);

  /** Parameter types met so far, in order. */
  List<DataType> parameters();
}
