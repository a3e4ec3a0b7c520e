package io.phenixdb.planner.logical.operator;

import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.ResultType;
import java.util.Locale;

/**
 * One signature of a function under one name.
 *
 * @param <F> the kind of function: scalar, aggregate or window
 * @param name in upper case
 */
public record Overload<F>(
    String name, F function, Parameters parameters, ResultType result, Declaration.Nulls nulls) {
  @Override
  public String toString() {
    return name.toLowerCase(Locale.ROOT) + parameters;
  }
}
