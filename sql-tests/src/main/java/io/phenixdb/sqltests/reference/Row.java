package io.phenixdb.sqltests.reference;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The values of a row. Rows are equal if their values are identical. Immutable. */
final class Row {
  static final Row EMPTY = nulls(0);

  private final @Nullable Object[] values;

  private Row(@Nullable Object[] values) {
    this.values = values;
  }

  static Row of(int width, IntFunction<@Nullable Object> value) {
    @Nullable Object[] values = new @Nullable Object[width];
    for (int i = 0; i < width; i++) {
      values[i] = value.apply(i);
    }
    return new Row(values);
  }

  static Row single(@Nullable Object value) {
    return of(1, _ -> value);
  }

  static Row pair(@Nullable Object first, @Nullable Object second) {
    return of(2, i -> i == 0 ? first : second);
  }

  static Row nulls(int width) {
    return of(width, _ -> null);
  }

  int width() {
    return values.length;
  }

  @Nullable Object get(int column) {
    return values[column];
  }

  boolean isTrue(int column) {
    return Scalars.isTrue(values[column]);
  }

  boolean hasNull() {
    return Arrays.asList(values).contains(null);
  }

  Row plus(Row right) {
    return of(width() + right.width(), i -> i < width() ? get(i) : right.get(i - width()));
  }

  Row select(List<Integer> columns) {
    return of(columns.size(), i -> get(columns.get(i)));
  }

  Row slice(int from, int to) {
    return of(to - from, i -> get(from + i));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Row row && Arrays.deepEquals(values, row.values);
  }

  @Override
  public int hashCode() {
    return Arrays.deepHashCode(values);
  }
}
