package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An array value held by the client: what {@code getArray} and {@code createArrayOf} give. */
public final class MemoryArray implements Array {
  private final ColumnType elementType;
  private @Nullable Object @Nullable [] values;

  private final @Nullable String @Nullable [] texts;
  private final @Nullable String literal;
  private @Nullable Results results;

  /** Opens a result set of a connection. */
  public interface Results {
    ResultSet open(ResultColumns columns, ScrollableRows rows);
  }

  /** An array that keeps {@code values}. */
  public MemoryArray(ColumnType elementType, @Nullable Object[] values) {
    this(elementType, values, null, null);
  }

  /**
   * An array from the database.
   *
   * @param texts the texts of the elements, or null if {@code toString} gives them
   * @param literal PostgreSQL's text of the whole array, or null
   */
  MemoryArray(
      ColumnType elementType,
      @Nullable Object[] values,
      @Nullable String @Nullable [] texts,
      @Nullable String literal) {
    this.elementType = elementType;
    this.values = values;
    this.texts = texts;
    this.literal = literal;
  }

  /** Sets how this array and those in it open their result sets. */
  public MemoryArray openingWith(@Nullable Results opener) {
    results = opener;
    if (values != null) {
      for (Object value : values) {
        if (value instanceof MemoryArray inner) {
          inner.openingWith(opener);
        }
      }
    }
    return this;
  }

  /**
   * The array as a parameter of its PostgreSQL type; null if it has none or its elements have to be
   * converted.
   */
  @Nullable TypedText asText() throws SQLException {
    boolean simple =
        elementType.postgres() != null
            && Arrays.stream(values())
                .allMatch(
                    value -> value == null || value instanceof String || value instanceof Number);
    String text =
        literal == null && simple
            ? PostgresLiterals.array(values(), elementType.typeName())
            : literal;
    return text == null ? null : new TypedText("_" + elementType.typeName(), text);
  }

  private @Nullable Object[] values() throws SQLException {
    @Nullable Object[] present = values;
    if (present == null) {
      throw SqlErrors.closed("array");
    }
    return present;
  }

  @Override
  public String getBaseTypeName() {
    return elementType.typeName();
  }

  @Override
  public int getBaseType() {
    return elementType.jdbcType();
  }

  /** The elements: an array of the element type's Java class, {@code Long[]} for BIGINT. */
  @Override
  public Object getArray() throws SQLException {
    @Nullable Object[] present = values();
    return typed(present, 0, present.length);
  }

  private Object typed(@Nullable Object[] present, int from, int count) throws SQLException {
    if (literal != null && count > 0 && present[from] instanceof MemoryArray first) {
      Object[] rows =
          (Object[]) java.lang.reflect.Array.newInstance(first.getArray().getClass(), count);
      for (int i = 0; i < count; i++) {
        rows[i] = present[from + i] instanceof MemoryArray row ? row.getArray() : null;
      }
      return rows;
    }
    PgType postgres = elementType.postgres();
    Class<?> elementClass =
        postgres == null ? elementType.kind().javaClass() : postgres.elementClass();
    for (int i = from; i < from + count; i++) {
      if (present[i] != null && !elementClass.isInstance(present[i])) {
        return Arrays.copyOfRange(present, from, from + count);
      }
    }
    Object[] typed = (Object[]) java.lang.reflect.Array.newInstance(elementClass, count);
    System.arraycopy(present, from, typed, 0, count);
    return typed;
  }

  @Override
  public Object getArray(@Nullable Map<String, Class<?>> map) throws SQLException {
    return getArray();
  }

  @Override
  public Object getArray(long index, int count) throws SQLException {
    return typed(valuesWith(index, count), (int) index - 1, count);
  }

  /** The values, which must include a range. */
  private @Nullable Object[] valuesWith(long index, int count) throws SQLException {
    @Nullable Object[] present = values();
    if (index < 1 || count < 0 || index - 1 + count > present.length) {
      throw SqlErrors.of(
          "2202E",
          "elements " + index + " to " + (index + count - 1) + " of an array of " + present.length);
    }
    return present;
  }

  @Override
  public Object getArray(long index, int count, @Nullable Map<String, Class<?>> map)
      throws SQLException {
    return getArray(index, count);
  }

  @Override
  public ResultSet getResultSet() throws SQLException {
    return getResultSet(1, values().length);
  }

  @Override
  public ResultSet getResultSet(@Nullable Map<String, Class<?>> map) throws SQLException {
    return getResultSet();
  }

  @Override
  public ResultSet getResultSet(long index, int count) throws SQLException {
    ElementCursor rows = new ElementCursor(elementType, valuesWith(index, count), texts);
    if (results == null) {
      throw SqlErrors.unsupported("a result set of an array without a connection");
    }
    rows.select((int) index - 1, count);
    return results.open(rows.columns(), rows);
  }

  @Override
  public ResultSet getResultSet(long index, int count, @Nullable Map<String, Class<?>> map)
      throws SQLException {
    return getResultSet(index, count);
  }

  @Override
  public void free() {
    values = null;
  }

  @Override
  public String toString() {
    return literal != null ? literal : Arrays.deepToString(values);
  }
}
