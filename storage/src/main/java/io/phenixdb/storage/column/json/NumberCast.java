package io.phenixdb.storage.column.json;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import org.jspecify.annotations.Nullable;

/**
 * A cast of the values of a path to a type of numbers.
 *
 * @param ofJson whether it takes them as {@code ->} gives them, and not as texts
 */
public record NumberCast(boolean ofJson, DataType type) {
  /** The cast that keeps the value of each number. */
  public static final NumberCast EXACT = new NumberCast(false, DataType.NUMERIC);

  /** The cast between two types, or null if stored numbers never stand for its results. */
  public static @Nullable NumberCast of(DataType from, DataType to) {
    NumberCast cast = new NumberCast(from.kind() == TypeKind.JSON, to);
    return new NumberRange(0, 0, 0, false).fit(cast) ? cast : null;
  }
}
