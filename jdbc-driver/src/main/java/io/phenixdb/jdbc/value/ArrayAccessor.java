package io.phenixdb.jdbc.value;

import java.sql.Array;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** ARRAY; its text is PostgreSQL's, {@code {1,2,NULL}}. */
final class ArrayAccessor extends ColumnAccessor {
  ArrayAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
  }

  @Override
  Object readObject() throws SQLException {
    return readArray();
  }

  @Override
  Array readArray() throws SQLException {
    ColumnSource.Elements elements = source.elements();
    ColumnType elementType = type.elementType();
    ColumnAccessor accessor = of(elementType, elements.source(), null);
    @Nullable Object[] values = new @Nullable Object[elements.length()];

    @Nullable String[] texts = keepsTexts(elementType) ? new @Nullable String[values.length] : null;
    for (int i = 0; i < values.length; i++) {
      elements.rows().row = elements.first() + i;
      values[i] = accessor.getElement();
      if (texts != null) {
        texts[i] = accessor.getString();
      }
    }
    return attached(new MemoryArray(elementType, values, texts));
  }

  @Override
  float[] readVector() throws SQLException {
    if (!elementType().kind().isSigned()) {
      return super.readVector();
    }
    ColumnSource.Elements elements = source.elements();
    ColumnAccessor accessor = of(elementType(), elements.source(), null);
    float[] vector = new float[elements.length()];
    for (int i = 0; i < vector.length; i++) {
      elements.rows().row = elements.first() + i;
      vector[i] = accessor.getFloat();
    }
    return vector;
  }

  private ColumnType elementType() {
    return type.elementType();
  }

  /**
   * Whether the objects of some elements do not give their texts. The classes of java.sql, for
   * example, lose microseconds and the hour that daylight saving skips.
   */
  private static boolean keepsTexts(ColumnType element) {
    return switch (element.kind()) {
      case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ, INTERVAL_MONTH, INTERVAL_MICROS, INTERVAL, VECTOR ->
          true;
      case VARCHAR -> element.style().pgjdbcClasses();
      default -> false;
    };
  }

  /** The elements in a Java array of a class that {@code getObject} can give for each. */
  Object readElements(Class<?> wanted) throws SQLException {
    ColumnSource.Elements elements = source.elements();
    ColumnAccessor accessor = of(elementType(), elements.source(), null);
    Object[] values = (Object[]) java.lang.reflect.Array.newInstance(wanted, elements.length());
    for (int i = 0; i < values.length; i++) {
      elements.rows().row = elements.first() + i;
      values[i] = accessor.getObject(wanted);
    }
    return values;
  }

  @Override
  String readText() throws SQLException {
    return readArray().toString();
  }
}
