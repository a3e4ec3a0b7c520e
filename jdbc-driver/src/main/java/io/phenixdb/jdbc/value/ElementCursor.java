package io.phenixdb.jdbc.value;

import java.sql.Array;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The rows of {@code Array.getResultSet}: an index and a value. Confined to a thread. */
final class ElementCursor extends ScrollableRows {
  private final @Nullable Object[] values;
  private final IntFunction<@Nullable String> texts;
  private int first;
  private int size;

  ElementCursor(ColumnType type, @Nullable Object[] values, IntFunction<@Nullable String> texts) {
    super(List.of(ColumnType.of(ValueKind.INTEGER), type));
    this.values = values;
    this.texts = texts;
  }

  /** Chooses the elements; {@code from} counts from 0. */
  void select(int from, int count) {
    first = from;
    size = count;
  }

  @Override
  public int size() {
    return size;
  }

  ResultColumns columns() {
    return ResultColumns.of(
        "",
        List.of(
            ResultColumns.Column.computed("INDEX", types().get(0)),
            ResultColumns.Column.computed("VALUE", types().get(1))));
  }

  private int index() {
    return first + position().row;
  }

  @Override
  protected ColumnSource source(int column) {
    return new TextSource(() -> column == 0 ? Integer.toString(index() + 1) : texts.apply(index()));
  }

  @Override
  ColumnAccessor accessor(int column) {
    if (column == 0) {
      return super.accessor(column);
    }
    return new PostgresAccessor(types().get(1), source(1), this) {
      @Override
      Object readAsPgjdbc() throws SQLException {
        // An element of an array may have another class than a value of its type.
        Object element = readObject();
        return element instanceof String
                || element instanceof Short
                || type.typeName().equals("hstore")
            ? super.readAsPgjdbc()
            : element;
      }

      @Override
      Object readObject() {
        return Objects.requireNonNull(values[index()]);
      }

      @Override
      byte[] readBytes() throws SQLException {
        return readObject() instanceof byte[] bytes ? bytes.clone() : super.readBytes();
      }

      @Override
      Array readArray() throws SQLException {
        return readObject() instanceof Array array ? array : super.readArray();
      }
    };
  }

  @Override
  protected int nextBlock() {
    return 0;
  }

  @Override
  public void close() {
    size = 0;
  }
}
