package io.phenixdb.executor.expression;

import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import org.jspecify.annotations.Nullable;

/** Computes PostgreSQL's functions about the objects of the catalog that a statement sees. */
@FunctionalInterface
public interface CatalogCalls {

  /**
   * The value of a function.
   *
   * @param arguments each a String, Long, Boolean or null; none is null where the function is
   *     strict
   * @return a String, Long, Boolean, List of them, or null
   */
  @Nullable Object call(CatalogFunction function, @Nullable Object[] arguments);
}
