package io.phenixdb.executor.function.array;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.EnumType.Label;
import java.util.Objects;

/** Functions that list the labels of an enumeration. None of them is strict. */
final class EnumFunctions {
  private EnumFunctions() {}

  static EnumType type(Arguments args) {
    return Objects.requireNonNull(args.type(0).enumeration());
  }

  /** The labels from the first argument to the second; NULL leaves a side open. */
  static void range(Arguments args, int row, ColumnBuilder out) {
    boolean all = args.count() == 1;
    long first = all || args.isNull(0, row) ? Long.MIN_VALUE : args.longAt(0, row);
    long last = all || args.isNull(1, row) ? Long.MAX_VALUE : args.longAt(1, row);
    for (Label label : type(args).labels()) {
      if (label.code() >= first && label.code() <= last) {
        out.elements().appendLong(label.code());
      }
    }
    out.endArray();
  }
}
