package io.phenixdb.planner.catalog.builtin;

import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.FunctionDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A user-defined function whose body the executor interprets. Its arguments are those of {@link
 * FunctionDefinition#inputs}, in order and in their types.
 *
 * @param site the stored definition that calls it; null where a statement does
 * @param collation that of the arguments, which its parameters and variables take; or null
 */
public record InterpretedFunction(
    FunctionDefinition definition, Shape shape, @Nullable Site site, @Nullable Collation collation)
    implements ScalarFunction {
  /** A call with the default collation. */
  public InterpretedFunction(FunctionDefinition definition, Shape shape, @Nullable Site site) {
    this(definition, shape, site, null);
  }

  /** The same call with arguments of a collation. */
  public InterpretedFunction under(@Nullable Collation other) {
    return new InterpretedFunction(definition, shape, site, other);
  }

  /** What the value of a call is. */
  public enum Shape {
    /** The function's only value; a row is its text. */
    VALUE,
    /** An array of all such values. A function that returns no set has exactly one. */
    VALUES,
    /**
     * The last state of an aggregate. The arguments are the first state and an array of the rows of
     * a group. The definition is strict if the transition function is.
     */
    FOLD
  }

  /**
   * A view, policy or constraint that calls a function. Its reader cannot change what the
   * function's names mean.
   *
   * @param user whose privileges the definition is read with
   * @param schemas where the names in the function's body are looked up
   */
  public record Site(String user, List<String> schemas) {}

  @Override
  public String name() {
    return definition.name().name();
  }

  @Override
  public Declaration declaration() {
    return Declaration.operator()
        .written(name())
        .seesNulls()
        .varying(definition.isVolatile() ? Stability.EFFECT : Stability.STATEMENT);
  }

  @Override
  public boolean isVoid() {
    return shape == Shape.VALUE && FunctionDefinition.VOID.equals(definition.result());
  }
}
