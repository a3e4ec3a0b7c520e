package io.phenixdb.planner.plan.command;

import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;

/**
 * A statement that PREPARE has named. EXECUTE writes its arguments into the text, which is planned
 * like any other: texts that differ in literals alone share plans.
 *
 * @param pieces the text around the places where parameters stand, one more than there are places
 * @param numbers the number of the parameter that stands between two pieces, from 1
 * @param types types of the first parameters, in SQL
 * @param parameters how many there are
 */
public record NamedStatement(
    List<String> pieces, List<Integer> numbers, List<String> types, int parameters) {

  public NamedStatement {
    pieces = List.copyOf(pieces);
    numbers = List.copyOf(numbers);
    types = List.copyOf(types);
    if (pieces.size() != numbers.size() + 1) {
      throw new IllegalArgumentException(pieces.size() + " pieces, " + numbers.size() + " places");
    }
  }

  /**
   * The text with arguments in the place of parameters.
   *
   * @param name the statement's name, for messages
   * @param arguments expressions in SQL
   * @throws DatabaseException 42601 when there are more or fewer than parameters
   */
  public String with(String name, List<String> arguments) {
    if (arguments.size() != parameters) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "statement \"%s\" takes %s values and EXECUTE gives %s"
              .formatted(name, parameters, arguments.size()));
    }
    requireOrder(name, arguments);
    StringBuilder text = new StringBuilder(pieces.getFirst());
    for (int i = 0; i < numbers.size(); i++) {
      text.append(argument(numbers.get(i), arguments)).append(pieces.get(i + 1));
    }
    return text.toString();
  }

  /** Question marks are numbered by their places, so the text must not reorder them. */
  private void requireOrder(String name, List<String> arguments) {
    List<Integer> bound =
        numbers.stream().filter(number -> hasQuestionMark(arguments.get(number - 1))).toList();
    if (!bound.equals(bound.stream().sorted().toList())) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "statement \""
              + name
              + "\" uses its values in another order, so EXECUTE cannot pass parameters; prepare its text with the driver");
    }
  }

  private static boolean hasQuestionMark(String expression) {
    for (SqlTokens token = new SqlTokens(expression); token.next(); ) {
      if (token.is('?')) {
        return true;
      }
    }
    return false;
  }

  private String argument(int number, List<String> arguments) {
    String value = arguments.get(number - 1);
    return number <= types.size()
        ? "CAST(" + value + " AS " + types.get(number - 1) + ")"
        : "(" + value + ")";
  }
}
