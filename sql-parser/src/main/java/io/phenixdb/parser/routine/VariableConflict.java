package io.phenixdb.parser.routine;

/** What a name in a routine's statement means if it is both a variable and a column. */
public enum VariableConflict {
  /** The name is ambiguous, which is the default in PL/pgSQL. */
  ERROR,
  USE_VARIABLE,
  /** The column hides the variable, as it always does in a function that is written in SQL. */
  USE_COLUMN
}
