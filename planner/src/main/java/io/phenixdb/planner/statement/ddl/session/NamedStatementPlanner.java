package io.phenixdb.planner.statement.ddl.session;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.statement.ExecuteNamed;
import io.phenixdb.parser.statement.PrepareNamed;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.planner.logical.lookup.BuiltInCalls;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.NamedStatement;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlNode;

/** Plans PREPARE and EXECUTE. Stateless. */
public final class NamedStatementPlanner {
  private NamedStatementPlanner() {}

  /** Plans PREPARE. */
  public static Command prepare(PrepareNamed prepare) {
    String text = CanonicalText.of(BuiltInCalls.qualified(prepare.statement()));
    List<String> pieces = new ArrayList<>();
    List<Integer> numbers = new ArrayList<>();
    int end = 0;
    int highest = prepare.types().size();
    for (SqlTokens token = new SqlTokens(text); token.next(); ) {
      // Canonical text writes a parameter as the quoted name "$1".
      int number = token.kind() == SqlTokens.Kind.NAME ? parameterNumber(token.identifier()) : 0;
      if (number > 0) {
        pieces.add(text.substring(end, token.start()));
        numbers.add(number);
        highest = Math.max(highest, number);
        end = token.end();
      }
    }
    pieces.add(text.substring(end));
    List<String> types = prepare.types().stream().map(CanonicalText::of).toList();
    return new Command.PrepareNamed(
        CatalogNames.last(prepare.name()), new NamedStatement(pieces, numbers, types, highest));
  }

  private static int parameterNumber(String name) {
    return name.matches("\\$[1-9][0-9]{0,3}") ? Integer.parseInt(name.substring(1)) : 0;
  }

  /**
   * Plans EXECUTE.
   *
   * @param statement that is the EXECUTE, or has it as its query
   */
  public static Command execute(ExecuteNamed execute, SqlNode statement) {
    String whole = CanonicalText.of(statement);
    String own = CanonicalText.of(execute);
    int start = whole.lastIndexOf(own);
    return new Command.ExecuteNamed(
        CatalogNames.last(execute.name()),
        execute.arguments().stream().map(CanonicalText::of).toList(),
        whole.substring(0, start),
        whole.substring(start + own.length()));
  }
}
