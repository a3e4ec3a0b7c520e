package io.phenixdb.planner.builtin;

/** Functions of row values. The binder makes their calls and gives them their types. */
public enum RowValueFunction implements ExtendedFunction {
  /** Arguments: the fields, in the types that the call's row type has for them. */
  ROW(Declaration.operator().seesNulls().neverNull()),
  /** Arguments: a row, the position of a field from 0 as an INTEGER. */
  FIELD(Declaration.operator().nullable()),
  /** Whether a row is NULL or all of its fields are. */
  ROW_IS_NULL(Declaration.operator().seesNulls().neverNull()),
  /** Whether neither a row nor any of its fields is NULL. */
  ROW_IS_NOT_NULL(Declaration.operator().seesNulls().neverNull());

  private final Declaration declaration;

  RowValueFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
