package io.phenixdb.executor.function.json;

import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

  /** Takes a member's name and the position of its value. */
  @FunctionalInterface
  interface MemberVisitor {
    void visit(String name, int value);
  }

  /** Visits the members of the object that starts at a position. */
  static void members(JsonText reader, int object, MemberVisitor visitor) {
    int i = reader.skipBlanks(object + 1);
    while (reader.at(i) == '"') {
      int value = reader.skipBlanks(reader.skipBlanks(reader.skipString(i)) + 1);
      visitor.visit(reader.string(i), value);
      i = reader.skipBlanks(reader.skipValue(value));
      if (reader.at(i) == ',') {
        i = reader.skipBlanks(i + 1);
      }
    }
  }

  /** The positions of the elements of the array that starts at a position. */
  static List<Integer> elements(JsonText reader, int array) {
    List<Integer> positions = new ArrayList<>();
    int i = reader.skipBlanks(array + 1);
    while (reader.at(i) != ']') {
      positions.add(i);
      i = reader.skipBlanks(reader.skipValue(i));
      if (reader.at(i) == ',') {
        i = reader.skipBlanks(i + 1);
      }
    }
    return positions;
  }

  /** The text of a scalar, a string without its quotes; null for null, objects and arrays. */
  static @Nullable String scalar(String value) {
    char first = value.charAt(0);
    return switch (first) {
      case '"' -> new JsonText(value).string(0);
      case '{', '[', 'n' -> null;
      default -> value;
    };
  }
}
