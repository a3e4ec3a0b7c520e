package io.phenixdb.planner.rewrite.routine;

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

  /** Whether a name that is both a column and a variable means the column. */
  boolean columnsFirst();

  /** The transition tables by their names, which are those of their working tables. */
  Map<String, DeclaredType.Row> tables();
}
