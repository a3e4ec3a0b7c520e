package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.context.Warnings;

/** Warns of arguments of built-in functions that PostgreSQL refuses. Stateless. */
final class LenientArguments {
  private LenientArguments() {}

  static void warn(Call call) {
    if (!call.name().equals("JSON_BUILD_OBJECT") && !call.name().equals("JSONB_BUILD_OBJECT")) {
      return;
    }
    for (int i = 0; i < call.size(); i += 2) {
      if (call.type(i).row() != null) {
        Warnings.raise("the text of a row is used as the name of a JSON member");
      }
    }
  }
}
