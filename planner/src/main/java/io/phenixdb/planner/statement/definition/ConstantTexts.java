package io.phenixdb.planner.statement.definition;

import io.phenixdb.storage.column.type.DataType;

/**
 * Reads and writes the string literals of definitions, with the executor's code and a session's
 * settings.
 */
public interface ConstantTexts {
  /** Leaves every literal as it is. */
  ConstantTexts UNCHANGED = new ConstantTexts() {};

  /**
   * A text that has the literal's present value in every session; the literal itself if it does.
   */
  default String fixed(String literal, DataType type) {
    return literal;
  }

  /** The text of a literal's value after labels or attributes of its type have changed. */
  default String converted(String literal, DataType before, DataType after) {
    return literal;
  }
}
