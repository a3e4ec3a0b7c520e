package io.phenixdb.jdbc.value;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An array value held by the client: what {@code getArray} and {@code createArrayOf} give. */
public final class MemoryArray implements Array {
  private final ColumnType elementType;
  private @Nullable Object @Nullable [] values;

  private final @Nullable String @Nullable [] texts;

  private @Nullable Results results;

  /** Opens a result set of a connection. */
  public interface Results {
    ResultSet open(ResultColumns columns, ScrollableRows rows);
  }

  /** An array that keeps {@code values}. */
  public MemoryArray(ColumnType elementType, @Nullable Object[] values) {
    this(elementType, values, null);
  }

  /**
   * An array from the database.
   *
   * @param texts the texts of the elements, or null if their objects give them
   */
  MemoryArray(
      ColumnType elementType, @Nullable Object[] values, @Nullable String @Nullable [] texts) {
    this.elementType = elementType;
    this.values = values;
    this.texts = texts;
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

  /** The array as a parameter of its type; null if its elements have to be converted. */
  public @Nullable TypedText asText() throws SQLException {
    boolean simple =
        Arrays.stream(values())
            .allMatch(value -> value == null || value instanceof String || value instanceof Number);
    return simple || texts != null || elementType.postgres().array()
        ? new TypedText(elementType.postgres().arrayType().name(), toString())
        : null;
  }

  /** PostgreSQL's text of an element, from 0. */
  @Nullable String text(int index) {
    if (texts != null) {
      return texts[index];
    }
    return values == null ? null : PostgresLiterals.text(values[index]);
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
    return elementType.postgres().element();
  }

  @Override
  public int getBaseType() {
    return elementType.postgres().elementType().jdbcType();
  }

  /** The elements: an array of the element type's Java class, {@code Long[]} for BIGINT. */
  @Override
  public Object getArray() throws SQLException {
    @Nullable Object[] present = values();
    return typed(present, 0, present.length);
  }

  private Object typed(@Nullable Object[] present, int from, int count) throws SQLException {
    if (count > 0
        && Arrays.stream(present, from, from + count).allMatch(MemoryArray.class::isInstance)
        && present[from] instanceof MemoryArray first) {
      Object[] rows = new Object[count];
      for (int i = 0; i < count; i++) {
        rows[i] = ((MemoryArray) Objects.requireNonNull(present[from + i])).getArray();
      }
      return narrowed(rows, 0, count, first.getArray().getClass());
    }
    return narrowed(present, from, count, elementType.elementClass());
  }

  /** Some values in an array of a class if all have that class, and else in an array of objects. */
  private static Object narrowed(
      @Nullable Object[] present, int from, int count, Class<?> elementClass) {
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
    ElementCursor rows = new ElementCursor(elementType, valuesWith(index, count), this::text);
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
    List<@Nullable String> elements = new ArrayList<>();
    for (int i = 0; values != null && i < values.length; i++) {
      elements.add(text(i));
    }
    return PostgresLiterals.array(elements, elementType.postgres());
  }
}
