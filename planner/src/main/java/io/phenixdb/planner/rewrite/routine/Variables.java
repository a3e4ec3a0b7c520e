package io.phenixdb.planner.rewrite.routine;

import io.phenixdb.parser.routine.VariableConflict;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The variables that are visible to the statements of a routine. */
public interface Variables {
  /**
   * The type of a variable or of a field of one; null for a name that is neither.
   *
   * @throws DatabaseException 42703 for a field that its record lacks, 55000 for a record that has
   *     no row yet
   */
  @Nullable DeclaredType typeOf(List<String> names);

  /** What a name means that is both a column and a variable. */
  VariableConflict conflict();

  /** The transition tables by their names, which are those of their working tables. */
  Map<String, DeclaredType.Row> tables();
}
