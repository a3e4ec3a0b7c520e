package io.phenixdb.executor.function.json;

import io.phenixdb.storage.error.DatabaseException;

/**
 * A compiled JSON path: members, elements, filters, methods and arithmetic, with an optional {@code
 * lax} or {@code strict} before them. Immutable.
 */
record JsonPath(PathExpression expression, boolean strict) {

  /** Whether an error says that the values are not what the path wants, not that it is wrong. */
  static boolean isErrorOfValues(DatabaseException error) {
    return switch (error.state()) {
      case JSON_MEMBER_NOT_FOUND, JSON_ARRAY_NOT_FOUND, JSON_OBJECT_NOT_FOUND -> true;
      case INVALID_JSON_SUBSCRIPT, NON_NUMERIC_JSON_ITEM, SINGLE_JSON_ITEM_REQUIRED -> true;
      case DIVISION_BY_ZERO, NUMERIC_VALUE_OUT_OF_RANGE, JSON_NUMBER_NOT_FOUND -> true;
      case INVALID_JSON_DATETIME, INVALID_DATETIME_FORMAT, DATETIME_FIELD_OVERFLOW -> true;
      default -> false;
    };
  }
}
