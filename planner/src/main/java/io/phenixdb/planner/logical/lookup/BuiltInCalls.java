package io.phenixdb.planner.logical.lookup;

import io.phenixdb.parser.tree.BuiltInName;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.planner.syntax.Calls;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Prepares a tree for being printed and parsed again. A {@link BuiltInName} is printed without a
 * schema, so it gets {@code pg_catalog} where a user's function could take its place. Stateless.
 */
public final class BuiltInCalls {

  private BuiltInCalls() {}

  /** For definitions, whose texts are bound at once: qualifies the names that are hidden now. */
  public static SqlNode qualifiedIfHidden(SqlNode tree, PlanningContext context) {
    return qualified(tree, name -> !UserFunctionNames.named(List.of(name), context).isEmpty());
  }

  /** For a text that is bound again later: qualifies all names. */
  public static SqlNode qualified(SqlNode tree) {
    return qualified(tree, BuiltInNames::contains);
  }

  private static SqlNode qualified(SqlNode tree, Predicate<String> names) {
    Predicate<SqlCall> chosen =
        call -> BuiltInName.isOf(call.getOperator()) && names.test(call.getOperator().getName());
    SqlShuttle qualifying =
        new SqlShuttle() {
          @Override
          public SqlNode visit(SqlCall written) {
            SqlCall call = (SqlCall) Objects.requireNonNull(super.visit(written));
            return chosen.test(call)
                ? UserFunctionNames.renamed(
                    call, List.of(SystemTableDefinitions.PG_CATALOG, call.getOperator().getName()))
                : call;
          }
        };
    return Calls.anyIn(tree, chosen) ? Objects.requireNonNull(tree.accept(qualifying)) : tree;
  }
}
