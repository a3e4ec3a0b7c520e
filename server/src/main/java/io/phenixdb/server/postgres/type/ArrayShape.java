package io.phenixdb.server.postgres.type;

import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;

/**
 * An array as the binary form has it: lengths of its dimensions, then all elements in order.
 *
 * @param elements from {@code from} on to {@code to}, not included
 */
record ArrayShape(List<Integer> lengths, ColumnVector elements, int from, int to) {

  /** The shape of an array; 0A000 when inner arrays differ in length, which has no binary form. */
  static ArrayShape of(ArrayColumn column, int row) {
    List<Integer> lengths = new ArrayList<>();
    ColumnVector level = column;
    int from = row;
    int to = row + 1;
    while (level instanceof ArrayColumn arrays) {
      lengths.add(commonLength(arrays, from, to));
      from = arrays.offsets()[from];
      to = arrays.offsets()[to];
      level = arrays.elements();
    }
    return new ArrayShape(from == to ? List.of() : lengths, level, from, to);
  }

  private static int commonLength(ArrayColumn arrays, int from, int to) {
    int[] offsets = arrays.offsets();
    int length = from == to ? 0 : offsets[from + 1] - offsets[from];
    for (int i = from; i < to; i++) {
      if (arrays.isNull(i) || offsets[i + 1] - offsets[i] != length) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "arrays of different lengths in one array can be sent as text only");
      }
    }
    return length;
  }

  void write(ServerOutput out, int elementOid, ValueForm form) {
    boolean nulls = false;
    for (int i = from; i < to; i++) {
      nulls |= elements.isNull(i);
    }
    out.int32(lengths.size()).int32(nulls ? 1 : 0).int32(elementOid);
    for (int length : lengths) {
      out.int32(length).int32(1);
    }
    for (int i = from; i < to; i++) {
      form.writeValue(out, elements, i);
    }
  }
}
