package io.phenixdb.planner.logical.type;

import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;

/** The dimensions of arrays. An array of several dimensions is an array of arrays. Stateless. */
public final class ArrayShapes {
  /** PostgreSQL's limit. */
  private static final int MAX_DIMENSIONS = 6;

  private ArrayShapes() {}

  /** The dimensions of an array's text by the brackets that it starts with; at least 1. */
  public static int depthOfText(String text) {
    String trimmed = text.strip();
    int depth = 0;
    for (int i = 0; i < trimmed.length() && depth < MAX_DIMENSIONS; i++) {
      char c = trimmed.charAt(i);
      if (c == trimmed.charAt(0) && (c == '{' || c == '[')) {
        depth++;
      } else if (!Character.isWhitespace(c)) {
        break;
      }
    }
    return Math.max(depth, 1);
  }

  /** The dimensions of a type; 0 for a scalar or a vector. */
  public static int depth(RelDataType type) {
    RelDataType component = type.getComponentType();
    return component == null || TypeMapping.isVector(type) ? 0 : 1 + depth(component);
  }

  /**
   * An array type with at least this many dimensions, since {@code int[]} names arrays of any
   * number of them. Other types, and arrays of JSON values or vectors, are returned as they are.
   */
  public static RelDataType deepened(RelDataTypeFactory types, RelDataType type, int depth) {
    RelDataType element = type;
    for (int i = depth(type); i > 0; i--) {
      element = Objects.requireNonNull(element.getComponentType());
    }
    if (depth(type) == 0 || JsonSqlType.isJson(element) || TypeMapping.isVector(element)) {
      return type;
    }
    RelDataType deeper = type;
    while (depth(deeper) < depth) {
      deeper = types.createArrayType(types.createTypeWithNullability(deeper, true), -1);
    }
    return deeper;
  }
}
