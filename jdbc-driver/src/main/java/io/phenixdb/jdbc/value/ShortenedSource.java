package io.phenixdb.jdbc.value;

import java.sql.Types;
import java.util.Arrays;

/**
 * A text or binary column that is truncated to {@code Statement.setMaxFieldSize} bytes. A text is
 * measured in UTF-8 and cut between two characters.
 */
record ShortenedSource(ColumnSource whole, int maxBytes) implements ColumnSource {

  /** Whether {@code setMaxFieldSize} holds for a type. */
  static boolean isFor(ColumnType type) {
    return switch (type.jdbcType()) {
      case Types.CHAR, Types.VARCHAR, Types.BINARY, Types.VARBINARY -> true;
      default -> false;
    };
  }

  @Override
  public byte[] bytes() {
    byte[] bytes = whole.bytes();
    return bytes.length <= maxBytes ? bytes : Arrays.copyOf(bytes, maxBytes);
  }

  @Override
  public String text() {
    String text = whole.text();
    int taken = 0;
    for (int i = 0; i < text.length(); ) {
      int character = text.codePointAt(i);
      taken += character < 0x80 ? 1 : character < 0x800 ? 2 : character < 0x10000 ? 3 : 4;
      if (taken > maxBytes) {
        return text.substring(0, i);
      }
      i += Character.charCount(character);
    }
    return text;
  }

  @Override
  public boolean isNull() {
    return whole.isNull();
  }

  @Override
  public long longValue() {
    return whole.longValue();
  }

  @Override
  public double doubleValue() {
    return whole.doubleValue();
  }

  @Override
  public float[] vector() {
    return whole.vector();
  }

  @Override
  public Elements elements() {
    return whole.elements();
  }
}
