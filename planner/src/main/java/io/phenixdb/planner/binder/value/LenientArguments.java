package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.catalog.context.Warnings;
import java.util.Locale;

/** Warns of arguments of built-in functions that PostgreSQL refuses. Stateless. */
final class LenientArguments {
  private LenientArguments() {}

  static void warn(Call call) {
    switch (call.name()) {
      case "REGEXP_MATCH" -> warnOfGlobalFlag(call, 2);
      case "REGEXP_SUBSTR" -> warnOfGlobalFlag(call, 4);
      case "REGEXP_INSTR" -> warnOfGlobalFlag(call, 5);
      case "JSON_BUILD_OBJECT", "JSONB_BUILD_OBJECT" -> warnOfRowsAsNames(call);
      default -> {}
    }
  }

  private static void warnOfGlobalFlag(Call call, int index) {
    if (index < call.size() && call.text(index) instanceof String flags && flags.contains("g")) {
      Warnings.raise(
          call.name().toLowerCase(Locale.ROOT)
              + " returns one match and ignores the flag g; regexp_matches returns all");
    }
  }

  private static void warnOfRowsAsNames(Call call) {
    for (int i = 0; i < call.size(); i += 2) {
      if (call.type(i).row() != null) {
        Warnings.raise("the text of a row is used as the name of a JSON member");
      }
    }
  }
}
