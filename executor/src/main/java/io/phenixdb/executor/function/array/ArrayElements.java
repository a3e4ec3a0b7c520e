package io.phenixdb.executor.function.array;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnVector;

/** The elements of one array in all of its dimensions: the rows from start to before end. */
record ArrayElements(ColumnVector column, int start, int end) {
  /** Those of an argument that is not NULL. */
  static ArrayElements of(Arguments args, int argument, int row) {
    int position = args.position(argument, row);
    ArrayElements elements = new ArrayElements(args.column(argument), position, position + 1);
    while (elements.column instanceof ArrayColumn arrays) {
      elements =
          new ArrayElements(
              arrays.elements(), arrays.offsets()[elements.start], arrays.offsets()[elements.end]);
    }
    return elements;
  }

  int count() {
    return end - start;
  }
}
