package io.phenixdb.executor.function.array;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.RowsOfFunction;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;

/** The rows of GENERATE_SERIES as an array, for a series whose bounds come from a row. */
final class SeriesArray {
  private static final int MAX_ELEMENTS = 10_000_000;

  private SeriesArray() {}

  /** The function; 54000 for a series of more than {@value #MAX_ELEMENTS} elements. */
  static RowFunction open(Arguments args) {
    ColumnVector[] columns = new ColumnVector[args.count()];
    return (row, out) -> {
      for (int i = 0; i < columns.length; i++) {
        columns[i] = args.column(i).gather(new int[] {args.position(i, row)}, 1);
      }
      RowsOfFunction rows = SeriesRows.of(columns, args.context().zone());
      rows.start(0);
      int count = 0;
      while (rows.append(List.of(out.elements()))) {
        if (++count > MAX_ELEMENTS) {
          throw new DatabaseException(
              SqlState.PROGRAM_LIMIT_EXCEEDED,
              "GENERATE_SERIES has more than " + MAX_ELEMENTS + " values for one row");
        }
      }
      out.endArray();
    };
  }
}
