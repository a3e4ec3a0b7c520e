package io.phenixdb.executor.function;

import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Computes a function for one row of its arguments; confined to one batch and thread. */
@FunctionalInterface
public interface RowFunction {

  /** Appends exactly one value. */
  void apply(int row, ColumnBuilder out);

  /**
   * The results for all rows at once, or null if they have to be computed by {@link #apply}. Asked
   * only of functions whose result is NULL when an argument is.
   */
  default @Nullable ColumnVector applyToAll(DataType type) {
    return null;
  }

  /** This function with a quicker way for a whole batch, which may return null. */
  default RowFunction withKernel(Function<DataType, @Nullable ColumnVector> kernel) {
    RowFunction rows = this;
    return new RowFunction() {
      @Override
      public void apply(int row, ColumnBuilder out) {
        rows.apply(row, out);
      }

      @Override
      public @Nullable ColumnVector applyToAll(DataType type) {
        return kernel.apply(type);
      }
    };
  }

  /** Opens a function over the arguments of a batch. */
  @FunctionalInterface
  interface Factory {
    RowFunction open(Arguments arguments);
  }
}
