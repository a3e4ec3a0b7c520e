package io.phenixdb.executor.function.row;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;

import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The operators {@code *=}, {@code *<} and so on, which compare the fields of two rows by their
 * binary forms. So 1.0 and 1.00 differ, and NULL equals NULL. The order is not that of the values.
 */
@SuppressWarnings("ImmutableEnumChecker")
public enum RowImageFunction implements ComputedFunction {
  RECORD_IMAGE_EQ(order -> order == 0),
  RECORD_IMAGE_NE(order -> order != 0),
  RECORD_IMAGE_LT(order -> order < 0),
  RECORD_IMAGE_LE(order -> order <= 0),
  RECORD_IMAGE_GT(order -> order > 0),
  RECORD_IMAGE_GE(order -> order >= 0);

  private final Declaration declaration;
  private final IntPredicate holds;

  RowImageFunction(IntPredicate holds) {
    this.declaration = takes(ANY, ANY).gives(BOOLEAN).hidden().of(name());
    this.holds = holds;
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function =
        (args, row) -> {
          requireAlike(args.type(0), args.type(1));
          return holds.test(
              compare(RowCodec.fields(args.value(0, row)), RowCodec.fields(args.value(1, row))));
        };
    return function.appending();
  }

  private static void requireAlike(DataType left, DataType right) {
    if (!(left.row() instanceof RowType one
        && right.row() instanceof RowType other
        && one.types().equals(other.types()))) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "binary forms are compared for rows with fields of the same types, not "
              + left
              + " and "
              + right);
    }
  }

  /** NULL comes last. */
  private static int compare(@Nullable Object left, @Nullable Object right) {
    if (left == null || right == null) {
      return Boolean.compare(left == null, right == null);
    }
    return switch (left) {
      case Long bits -> Long.compareUnsigned(bits, (Long) right);
      case Double number ->
          Long.compareUnsigned(
              Double.doubleToLongBits(number), Double.doubleToLongBits((Double) right));
      case byte[] bytes -> Arrays.compareUnsigned(bytes, (byte[]) right);
      case float[] vector -> Arrays.compare(vector, (float[]) right);
      default -> compare((Object[]) left, (Object[]) right);
    };
  }

  private static int compare(@Nullable Object[] left, @Nullable Object[] right) {
    for (int i = 0; i < Math.min(left.length, right.length); i++) {
      int order = compare(left[i], right[i]);
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(left.length, right.length);
  }
}
