package io.phenixdb.jdbc.value;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * All rows of a cursor in memory, for random access. Values keep the cursor's representation, so
 * they convert in the same way. Confined to a thread.
 */
public final class BufferedRows extends ScrollableRows {
  private final List<@Nullable Object[]> rows = new ArrayList<>();
  private int served;

  /** No rows of some types. */
  public BufferedRows(List<ColumnType> types) {
    super(types);
  }

  /** Takes what is left of a cursor of the same types, and closes that. */
  public void addAll(RowCursor cursor) throws SQLException {
    try (cursor) {
      List<ColumnType> types = types();
      ColumnSource[] sources = new ColumnSource[types.size()];
      while (cursor.next()) {
        @Nullable Object[] row = new @Nullable Object[sources.length];
        for (int i = 0; i < sources.length; i++) {
          if (sources[i] == null) {
            sources[i] = cursor.source(i);
          }
          row[i] = copy(types.get(i), sources[i]);
        }
        rows.add(row);
      }
    }
  }

  /** A copy of a cursor's current row, which is the current row of the result too. */
  public static BufferedRows ofCurrentRow(RowCursor cursor) throws SQLException {
    BufferedRows one = new BufferedRows(cursor.types());
    one.add(IntStream.range(0, cursor.types().size()).boxed().toList(), cursor);
    one.moveTo(0);
    return one;
  }

  /** Appends a row; see {@link #replace}. Its other columns are NULL. */
  public void add(List<Integer> columns, RowCursor from) {
    rows.add(new @Nullable Object[types().size()]);
    served = rows.size();
    replace(served - 1, columns, from);
  }

  private static @Nullable Object copy(ColumnType type, ColumnSource source) {
    if (source.isNull()) {
      return null;
    }
    return switch (type.kind()) {
      case NULL,
          BOOLEAN,
          TINYINT,
          SMALLINT,
          INTEGER,
          BIGINT,
          DATE,
          TIME,
          TIMESTAMP,
          TIMESTAMP_TZ,
          INTERVAL_MONTH,
          INTERVAL_MICROS ->
          source.longValue();
      case DECIMAL -> DecimalAccessor.isShort(type) ? source.longValue() : source.bytes();
      case REAL, DOUBLE -> source.doubleValue();
      case CHAR, VARCHAR, JSON -> source.text();
      case VARBINARY, UUID, NUMERIC, INTERVAL -> source.bytes();
      case VECTOR -> source.vector();
      case ARRAY -> elements(type.elementType(), source.elements());
    };
  }

  private static List<@Nullable Object> elements(ColumnType type, ColumnSource.Elements from) {
    List<@Nullable Object> copied = new ArrayList<>(from.length());
    for (int i = 0; i < from.length(); i++) {
      from.rows().row = from.first() + i;
      copied.add(copy(type, from.source()));
    }
    return copied;
  }

  /**
   * Puts the values of a cursor's row in the place of some columns of a row.
   *
   * @param row from 0
   * @param columns from 0, one a column of the cursor
   */
  public void replace(int row, List<Integer> columns, RowCursor from) {
    @Nullable Object[] values = rows.get(row);
    for (int i = 0; i < columns.size(); i++) {
      values[columns.get(i)] = copy(from.types().get(i), from.source(i));
    }
  }

  /** Takes a row away; the cursor stands on none afterwards. */
  public void remove(int row) throws SQLException {
    rows.remove(row);
    served = rows.size();
    moveTo(-1);
  }

  @Override
  public int size() {
    return rows.size();
  }

  @Override
  protected ColumnSource source(int column) {
    return new ObjectSource(() -> rows.get(position().row)[column]);
  }

  @Override
  protected int nextBlock() {
    int fresh = rows.size() - served;
    served = rows.size();
    return fresh;
  }

  @Override
  public void close() {
    rows.clear();
  }

  /** Reads the value that a call gives. */
  private record ObjectSource(java.util.function.Supplier<@Nullable Object> current)
      implements ColumnSource {
    private Object value() {
      return Objects.requireNonNull(current.get());
    }

    @Override
    public boolean isNull() {
      return current.get() == null;
    }

    @Override
    public long longValue() {
      return (Long) value();
    }

    @Override
    public double doubleValue() {
      return (Double) value();
    }

    @Override
    public byte[] bytes() {
      return ((byte[]) value()).clone();
    }

    @Override
    public String text() {
      return (String) value();
    }

    @Override
    public float[] vector() {
      return ((float[]) value()).clone();
    }

    @Override
    public Elements elements() {
      List<?> list = (List<?>) value();
      RowPosition position = new RowPosition();
      return new Elements(new ObjectSource(() -> list.get(position.row)), position, 0, list.size());
    }
  }
}
