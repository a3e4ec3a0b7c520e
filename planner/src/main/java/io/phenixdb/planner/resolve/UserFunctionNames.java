package io.phenixdb.planner.resolve;

import io.phenixdb.planner.DefinitionScope;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.function.BuiltInNames;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Decides whether a call means a function that a user has created, and which one. Stateless. */
public final class UserFunctionNames {
  private UserFunctionNames() {}

  /**
   * The user-defined function that a node calls, or null. In a statement it hides the built-in
   * function of its name. In a stored definition it does so only if it is older than the
   * definition.
   */
  public static @Nullable FunctionDefinition find(SqlNode node, PlanningContext context) {
    Map<QualifiedName, FunctionDefinition> functions = context.catalog().functions();
    if (functions.isEmpty()
        || !(node instanceof SqlCall call)
        || !(call.getOperator() instanceof SqlFunction function)) {
      return null;
    }
    SqlIdentifier name = function.getSqlIdentifier();
    List<String> names = name == null ? List.of(function.getName()) : name.names;
    FunctionDefinition found = context.find(names, functions::get);
    if (names.size() > 1) {
      return found;
    }
    DefinitionScope definition = context.definition();
    if (definition == null) {
      return found != null
          ? found
          : functions.get(new QualifiedName(Catalog.DEFAULT_SCHEMA, names.getFirst()));
    }
    boolean hidesBuiltIn =
        found != null
            && definition.isNewerThan(found)
            && definition.schemas().contains(found.name().schema());
    return found == null || hidesBuiltIn || !BuiltInNames.contains(names.getFirst()) ? found : null;
  }

  /** A call with the same arguments under another name. */
  static SqlCall renamed(SqlCall call, List<String> names) {
    SqlParserPos position = call.getParserPosition();
    return new SqlUnresolvedFunction(
            new SqlIdentifier(names, position),
            null,
            null,
            null,
            null,
            SqlFunctionCategory.USER_DEFINED_FUNCTION)
        .createCall(call.getFunctionQuantifier(), position, call.getOperandList());
  }
}
