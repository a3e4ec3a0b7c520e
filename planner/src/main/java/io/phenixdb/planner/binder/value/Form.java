package io.phenixdb.planner.binder.value;

import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/**
 * Binds the calls of a function that a signature cannot describe, or that expands to other calls.
 */
@FunctionalInterface
interface Form {
  /** The bound call, or null to resolve it by the declared signatures. */
  @Nullable RexNode bind(Functions functions, Call call);

  /** A form for calls with a number of arguments only. */
  static Form of(int arguments, Form form) {
    return (functions, call) -> call.size() == arguments ? form.bind(functions, call) : null;
  }
}
