package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The values of a row with the names and types of its fields.
 *
 * @param values one for each field, in its layout; null for a row that is NULL as a whole
 */
@SuppressWarnings("ArrayRecordComponent")
record Row(DeclaredType.Row type, @Nullable Object @Nullable [] values) {
  static final Set<TypeKind> INTEGERS =
      Set.of(TypeKind.TINYINT, TypeKind.SMALLINT, TypeKind.INTEGER, TypeKind.BIGINT);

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

  /** The fields of a row value. */
  static Row of(DeclaredType.Row type, @Nullable Object boxed) {
    return new Row(type, boxed == null ? null : RowCodec.fields((byte[]) boxed));
  }

  /** The fields of a value; 42804 unless it is a row, NULL or the text of a wanted type. */
  static Row of(Value value, DeclaredType.Row wanted, ExecutionContext context) {
    if (value.type().row() instanceof RowType row) {
      return of(DeclaredType.Row.of(row), value.boxed());
    } else if (value.boxed() == null
        || (value.type().isCharacter() && !wanted.fields().isEmpty())) {
      return of(wanted, value.as(DataType.of(wanted.asValue()), context));
    }
    throw new DatabaseException(
        SqlState.DATATYPE_MISMATCH, "a row is needed, not a value of " + value.type());
  }

  /** The fields of its only column if that is a row, unless the wanted type nests so too. */
  Row unpacked(DeclaredType.Row wanted) {
    boolean nested = wanted.fields().size() == 1 && wanted.fields().getFirst().type().row() != null;
    return width() == 1 && !nested && get(0).type().row() instanceof RowType inner
        ? of(DeclaredType.Row.of(inner), get(0).boxed())
        : this;
  }

  /** What INTO assigns: a row of NULLs in place of a missing row. */
  Row orNulls() {
    return values == null ? new Row(type, new @Nullable Object[width()]) : this;
  }

  /** The row as one value. */
  Value packed() {
    DataType whole = DataType.of(type.asValue());
    return new Value(whole, values == null ? null : RowCodec.box(values, whole));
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

  /** Its values in the types of another row, with NULL for what it lacks. */
  @Nullable Object[] valuesAs(DeclaredType.Row wanted, ExecutionContext context) {
    @Nullable Object[] converted = new @Nullable Object[wanted.fields().size()];
    Arrays.setAll(converted, i -> get(i).as(wanted.fields().get(i).type(), context));
    return converted;
  }

  /**
   * The row in the type that a function returns; 42804 for another number of columns.
   *
   * @param exactly whether a fraction in place of an integer is an error too, as in PL/pgSQL
   */
  Row fitted(DeclaredType.Row wanted, boolean exactly, ExecutionContext context) {
    boolean fits = width() == wanted.fields().size();
    for (int i = 0; fits && exactly && i < width(); i++) {
      fits = !isRounded(type.fields().get(i).type(), wanted.fields().get(i).type());
    }
    if (!fits) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "the function returns a row of "
              + type.asValue().types()
              + " in place of "
              + wanted.asValue().types());
    }
    return new Row(wanted, valuesAs(wanted, context));
  }

  private static boolean isRounded(DataType given, DataType declared) {
    return given.isNumeric()
        && !INTEGERS.contains(given.kind())
        && INTEGERS.contains(declared.kind());
  }

  List<Value> all() {
    Value[] all = new Value[width()];
    Arrays.setAll(all, this::get);
    return List.of(all);
  }
}
