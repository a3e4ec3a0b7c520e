package io.phenixdb.planner.statement.ddl.session;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.statement.ExecuteNamed;
import io.phenixdb.parser.statement.PrepareNamed;
import io.phenixdb.planner.logical.lookup.BuiltInCalls;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.NamedStatement;
import io.phenixdb.planner.statement.ddl.routine.FunctionPlanner;
import io.phenixdb.planner.statement.query.ExecuteArguments;
import io.phenixdb.planner.syntax.Calls;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/** Plans PREPARE, and finds the statement that an EXECUTE names. Stateless. */
public final class NamedStatementPlanner {
  private NamedStatementPlanner() {}

  /** Plans PREPARE. PostgreSQL ignores the lengths and precisions of the types. */
  public static Command prepare(PrepareNamed prepare) {
    int parameters =
        Calls.within(prepare.statement, SqlIdentifier.class).stream()
            .mapToInt(ExecuteArguments::parameterNumber)
            .reduce(prepare.types.size(), Math::max);
    List<String> types =
        prepare.types.stream()
            .map(CanonicalText::of)
            .map(FunctionPlanner::withoutModifier)
            .toList();
    String sql = CanonicalText.of(BuiltInCalls.qualified(prepare.statement));
    return new Command.PrepareNamed(
        CatalogNames.last(prepare.name), new NamedStatement(sql, types, parameters));
  }

  /** Asks the session for the statement of a name; see {@link ExecuteArguments}. */
  public static Command execute(ExecuteNamed execute) {
    return new Command.ExecuteNamed(CatalogNames.last(execute.name));
  }
}
