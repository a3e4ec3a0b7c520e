package io.phenixdb.executor.routine;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.routine.DeclaredType;
import io.phenixdb.storage.batch.Batch;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The values of a row with the names and types of its fields.
 *
 * @param values one for each field, in its layout; null for a row that is NULL as a whole
 */
@SuppressWarnings("ArrayRecordComponent")
record Row(DeclaredType.Row type, @Nullable Object @Nullable [] values) {
  /** A row of a batch. */
  static Row of(DeclaredType.Row type, Batch batch, int row) {
    return new Row(type, values(batch, row));
  }

  /** The values of a row of a batch. */
  static @Nullable Object[] values(Batch batch, int row) {
    @Nullable Object[] values = new @Nullable Object[batch.width()];
    Arrays.setAll(values, i -> BoxedValues.get(batch.column(i), row));
    return values;
  }

  int width() {
    return type.fields().size();
  }

  /** The value of a field; NULL beyond the last. */
  Value get(int field) {
    return field >= width()
        ? Value.of(null)
        : new Value(type.fields().get(field).type(), values == null ? null : values[field]);
  }

  List<Value> all() {
    return IntStream.range(0, width()).mapToObj(this::get).toList();
  }
}
