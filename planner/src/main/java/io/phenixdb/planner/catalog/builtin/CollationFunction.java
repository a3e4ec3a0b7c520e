package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.CITEXT;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.storage.column.type.DataType;

/**
 * The functions that apply a collation. Their arguments are a text, an ICU locale, and whether the
 * collation is deterministic. A CITEXT value is a key with a text behind it, so these values
 * compare as the collation says, and a cast gives the text back.
 */
public enum CollationFunction implements ExtendedFunction {
  COLLATION_KEY(takes(VARCHAR, VARCHAR, BOOLEAN).gives(CITEXT).hidden()),
  /** The key of each element. */
  COLLATION_KEYS(
      takes(DataType.array(VARCHAR), VARCHAR, BOOLEAN).gives(DataType.array(CITEXT)).hidden()),
  /** Takes two texts, and gives the sign of the comparison of their keys. */
  COLLATION_ORDER(takes(VARCHAR, VARCHAR, VARCHAR, BOOLEAN).gives(DataType.INTEGER).hidden());

  private final Declaration declaration;

  CollationFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
