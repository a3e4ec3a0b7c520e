package io.phenixdb.planner.catalog.context;

import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The outermost scope of a statement in a routine. Its variables are typed parameters. */
public interface RoutineVariables {
  /**
   * The parameter of the statement that holds a variable or a field.
   *
   * @param reference the declared type if it is {@code regclass} or one of its kin; else null
   */
  record Parameter(String name, int index, DataType type, @Nullable PostgresType reference) {}

  /** The parameter for a variable or a field of one; null for a name that is neither. */
  @Nullable Parameter value(List<String> name);

  /** The parameters for the fields of a variable; null unless it is a row. */
  @Nullable List<Parameter> fields(List<String> name);

  /** Whether a name is that of a variable or of a field of one. */
  boolean has(List<String> name);

  /** What the name at a place of the text means if it is both a column and a variable. */
  VariableConflict conflict(List<String> name, int line, int column);
}
