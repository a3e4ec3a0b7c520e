package io.phenixdb.storage.catalog;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The aggregate-specific part of a {@link FunctionDefinition}. Immutable.
 *
 * @param transition gives the next state for a state and the arguments of a row
 * @param stateType in SQL
 * @param finish gives the result for the last state; null if that is the result
 * @param initial the text of the first state; null for NULL
 */
public record AggregateDefinition(
    Step transition, String stateType, @Nullable Step finish, @Nullable String initial) {

  /**
   * A function that an aggregate calls.
   *
   * @param functionId 0 for a built-in function
   * @param builtIn the name of a built-in function, or null
   */
  public record Step(long functionId, @Nullable String builtIn) {
    /** The parts of the function's current name. */
    public List<String> name(Catalog catalog) {
      if (builtIn != null) {
        return List.of(builtIn);
      }
      QualifiedName name = Objects.requireNonNull(catalog.function(functionId)).name();
      return List.of(name.schema(), name.name());
    }
  }

  /** The functions that it calls. */
  public List<Step> steps() {
    return finish == null ? List.of(transition) : List.of(transition, finish);
  }

  /** The same with another type of the state. */
  public AggregateDefinition withStateType(String other) {
    return new AggregateDefinition(transition, other, finish, initial);
  }
}
