package io.phenixdb.jdbc.value;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** VECTOR; its bytes are little-endian float32. */
final class VectorAccessor extends ColumnAccessor {
  VectorAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
  }

  @Override
  float[] readObject() {
    return source.vector();
  }

  @Override
  float[] readVector() {
    return source.vector();
  }

  @Override
  Object readAsPgjdbc() throws SQLException {
    return readPgObject();
  }

  @Override
  String readText() {
    float[] vector = source.vector();
    if (!type.typeName().equals("bit")) {
      return VectorText.format(vector);
    }
    StringBuilder bits = new StringBuilder(vector.length);
    for (float component : vector) {
      bits.append(component == 0 ? '0' : '1');
    }
    return bits.toString();
  }

  @Override
  byte[] readBytes() {
    float[] vector = source.vector();
    ByteBuffer buffer = ByteBuffer.allocate(vector.length * 4).order(ByteOrder.LITTLE_ENDIAN);
    buffer.asFloatBuffer().put(vector);
    return buffer.array();
  }
}
