package io.phenixdb.planner.command;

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
          "statement \""
              + name
              + "\" takes "
              + parameters
              + " values and EXECUTE gives "
              + arguments.size());
    }
    StringBuilder text = new StringBuilder(pieces.getFirst());
    for (int i = 0; i < numbers.size(); i++) {
      text.append(argument(numbers.get(i), arguments)).append(pieces.get(i + 1));
    }
    return text.toString();
  }

  private String argument(int number, List<String> arguments) {
    String value = arguments.get(number - 1);
    return number <= types.size()
        ? "CAST(" + value + " AS " + types.get(number - 1) + ")"
        : "(" + value + ")";
  }
}
