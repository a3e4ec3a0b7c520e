package io.phenixdb.executor.function.row;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.json.JsonRecords;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.planner.catalog.builtin.RowValueFunction;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds rows and takes them apart. */
public final class RowValueFunctions {
  private RowValueFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(RowValueFunction function) {
    return switch (function) {
      case ROW -> RowValueFunctions::row;
      case FIELD ->
          args ->
              (row, out) ->
                  BoxedValues.append(
                      out,
                      RowCodec.field(
                          (BytesColumn) args.column(0), args.position(0, row), args.intAt(1, row)));
      case FIELDS_BY_NAME ->
          args ->
              (row, out) ->
                  BoxedValues.append(
                      out,
                      byName(
                          BoxedValues.get(args.column(1), args.position(1, row)),
                          args.type(1),
                          out.type()));
      case ROW_TO_JSON -> JsonRecords::toJson;
      case JSON_POPULATE_RECORD -> JsonRecords::populate;
      case JSON_POPULATE_RECORDS -> JsonRecords::populateAll;
      case ROW_IS_NULL ->
          args ->
              (row, out) ->
                  out.appendLong(
                      args.isNull(0, row)
                              || Arrays.stream(fields(args, row)).allMatch(Objects::isNull)
                          ? 1
                          : 0);
      case ROW_IS_NOT_NULL ->
          args ->
              (row, out) ->
                  out.appendLong(
                      args.isNull(0, row)
                              || Arrays.stream(fields(args, row)).anyMatch(Objects::isNull)
                          ? 0
                          : 1);
    };
  }

  private static @Nullable Object[] fields(Arguments args, int row) {
    return RowCodec.fields(args.value(0, row));
  }

  private static @Nullable Object byName(@Nullable Object value, DataType from, DataType to) {
    if (value == null || from.equals(to)) {
      return value;
    }
    if (from.component() instanceof DataType element && to.component() instanceof DataType wanted) {
      return Arrays.stream((Object[]) value).map(each -> byName(each, element, wanted)).toArray();
    }
    if (!(from.row() instanceof RowType old) || !(to.row() instanceof RowType row)) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "a field of type " + from + " cannot become one of type " + to);
    }
    @Nullable Object[] stored = RowCodec.fields((byte[]) value);
    @Nullable Object[] fields = new Object[row.fields().size()];
    for (int i = 0; i < fields.length; i++) {
      RowType.Field field = row.fields().get(i);
      int position = old.position(field.name());
      fields[i] =
          position < 0
              ? null
              : byName(stored[position], old.fields().get(position).type(), field.type());
    }
    return RowCodec.box(fields, to);
  }

  private static RowFunction row(Arguments args) {
    // A long decimal may come as longs, but a row holds it in the layout of its type.
    ColumnVector[] columns = new ColumnVector[args.count()];
    Arrays.setAll(columns, i -> Decimals.inLayout(args.column(i), args.type(i)));
    return (row, out) -> {
      @Nullable Object[] fields = new Object[columns.length];
      for (int i = 0; i < fields.length; i++) {
        fields[i] = BoxedValues.get(columns[i], args.position(i, row));
      }
      BoxedValues.append(out, RowCodec.box(fields, out.type()));
    };
  }
}
