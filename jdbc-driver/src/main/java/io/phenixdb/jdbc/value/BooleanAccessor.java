package io.phenixdb.jdbc.value;

import org.jspecify.annotations.Nullable;

/** BOOLEAN; as a number 0 or 1. */
final class BooleanAccessor extends IntegerAccessor {
  BooleanAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
  }

  @Override
  Object readObject() {
    return source.longValue() != 0;
  }

  @Override
  String readText() {
    return source.longValue() != 0 ? "t" : "f";
  }
}
