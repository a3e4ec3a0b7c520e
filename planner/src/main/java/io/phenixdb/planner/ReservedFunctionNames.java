package io.phenixdb.planner;

import io.phenixdb.planner.binder.expression.SetFunctions;
import io.phenixdb.planner.binder.macro.ViewFunctions;
import io.phenixdb.planner.binder.query.OrdinaryCalls;
import io.phenixdb.planner.binder.value.Functions;
import io.phenixdb.planner.catalog.file.FileTables;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.planner.optimizer.adapter.file.FileRewriter;
import java.util.Locale;
import java.util.Set;

/**
 * The names that a registered function cannot have: keywords, and those of built-in functions.
 *
 * @param files knows the formats that functions such as {@code read_csv} are named after
 */
public record ReservedFunctionNames(FileTables files) {
  /** The functions of the binder that {@link BuiltInNames} lacks. */
  private static final Set<String> OF_BINDER =
      Set.of(
          "json_member",
          "json_populate_record",
          "json_to_record",
          "jsonb_populate_record",
          "jsonb_to_record",
          "mmr",
          "path_depth",
          "path_element",
          "pg_sequence_parameters",
          "pg_typeof",
          "shard_of",
          "ts_stat");

  /** Whether a plain identifier in lower case is one of them. */
  public boolean contains(String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    return BuiltInNames.contains(name)
        || OF_BINDER.contains(name)
        || Functions.has(upper)
        || SetFunctions.has(upper)
        || ViewFunctions.has(name)
        || FileRewriter.readsFiles(name, files)
        || !OrdinaryCalls.areWrittenWith(name);
  }
}
