package io.phenixdb.executor.function.registered;

import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.LibraryFunction;

/**
 * A built-in function that is written against the public API. It is a constant of an enum, whose
 * name identifies it in plans and between nodes. Unlike a registered function, it may be an
 * operator and runs in shards.
 */
public interface BundledFunction extends LibraryFunction {
  /** Its definitions. */
  Bundle bundle();

  @Override
  default Declaration declaration() {
    return bundle().declaration();
  }
}
