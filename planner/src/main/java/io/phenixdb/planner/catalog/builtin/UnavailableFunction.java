package io.phenixdb.planner.catalog.builtin;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Stands for the expression of a generated column or an index that cannot be computed at present.
 * Its arguments are the columns that the expression reads. No query matches it, and a plan that
 * contains it fails when it is compiled.
 */
public record UnavailableFunction(SqlState state, String message, @Nullable String hint)
    implements ScalarFunction {

  /** The error of a statement that needs the value. */
  public DatabaseException failure() {
    return new DatabaseException(state, message, 0, 0, hint, null);
  }

  @Override
  public String name() {
    return "UNAVAILABLE";
  }

  @Override
  public Declaration declaration() {
    return Declaration.operator().seesNulls().varying(Stability.CALL);
  }
}
