package io.phenixdb.parser.routine;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A block of PL/pgSQL: declarations, statements and exception handlers.
 *
 * @param label empty for none
 */
public record Block(
    String label, List<Declaration> declarations, List<Step> steps, List<Handler> handlers)
    implements Step {
  public Block {
    declarations = List.copyOf(declarations);
    steps = List.copyOf(steps);
    handlers = List.copyOf(handlers);
  }

  /** A block of statements alone. */
  static Block of(List<Step> steps) {
    return new Block("", List.of(), steps, List.of());
  }

  /** What gives a name a meaning within a block. */
  public sealed interface Declaration {}

  /**
   * A variable.
   *
   * @param type in SQL, or with {@code %TYPE} or {@code %ROWTYPE}
   * @param value its first value, or null for NULL
   */
  public record Variable(
      String name, String type, boolean constant, boolean notNull, @Nullable Sql value)
      implements Declaration {}

  /** {@code name ALIAS FOR target}. */
  public record Alias(String name, String target) implements Declaration {}

  /** {@code name [NO SCROLL] CURSOR (parameters) FOR query}. */
  public record Cursor(String name, List<Variable> parameters, Sql query, boolean scrolls)
      implements Declaration {
    /** The argument of each parameter; null unless every parameter has exactly one. */
    public @Nullable List<Sql> placed(List<Argument> arguments) {
      if (arguments.size() != parameters.size()) {
        return null;
      }
      List<String> names = parameters.stream().map(Variable::name).toList();
      Map<Integer, Sql> given = new TreeMap<>();
      for (int i = 0; i < arguments.size(); i++) {
        Argument argument = arguments.get(i);
        given.put(argument.name() == null ? i : names.indexOf(argument.name()), argument.value());
      }
      return given.size() == names.size() && !given.containsKey(-1)
          ? List.copyOf(given.values())
          : null;
    }
  }

  /**
   * {@code WHEN conditions THEN steps}.
   *
   * @param conditions names of conditions in lower case, and SQLSTATEs
   */
  public record Handler(List<String> conditions, List<Step> steps) {}
}
