package io.phenixdb.jdbc.value;

import java.math.BigDecimal;
import java.sql.Array;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rows of {@code Array.getResultSet}: an index and a value. Confined to a thread. */
final class ElementCursor extends ScrollableRows {
  private final @Nullable Object[] values;
  private final @Nullable String @Nullable [] texts;
  private int first;
  private int size;

  ElementCursor(ColumnType type, @Nullable Object[] values, @Nullable String @Nullable [] texts) {
    super(List.of(ColumnType.of(ValueKind.INTEGER), valueType(type, values)));
    this.values = values;
    this.texts = texts;
  }

  /** In PostgreSQL, an array of arrays has the element type of the innermost one. */
  private static ColumnType valueType(ColumnType type, @Nullable Object[] values) {
    PgType postgres = type.postgres();
    return postgres != null && values.length > 0 && values[0] instanceof Array
        ? type.as(postgres.arrayType())
        : type;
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

  private @Nullable String text() {
    if (texts != null) {
      return texts[index()];
    }
    Object value = values[index()];
    if (value instanceof byte[] bytes) {
      return HexFormat.of().formatHex(bytes);
    }
    if (value instanceof BigDecimal number) {
      return number.toPlainString();
    }
    return value instanceof float[] vector
        ? VectorText.format(vector)
        : value == null ? null : value.toString();
  }

  @Override
  protected ColumnSource source(int column) {
    return new TextSource(() -> column == 0 ? Integer.toString(index() + 1) : text());
  }

  @Override
  ColumnAccessor accessor(int column) {
    if (column == 0 || (texts != null && types().get(1).postgres() != null)) {
      return super.accessor(column);
    }
    return new TextAccessor(types().get(1), source(1), this) {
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
