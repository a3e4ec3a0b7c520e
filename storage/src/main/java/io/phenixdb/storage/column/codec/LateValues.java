package io.phenixdb.storage.column.codec;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.type.DataType;

/**
 * Some columns of rows as one byte string, in which late rows wait for the refresh of a continuous
 * aggregate. It has the {@code varint} number of rows, and then the {@code varint} id and the
 * {@link ColumnCodec} form of each column. Stateless.
 */
public final class LateValues {
  private LateValues() {}

  /** The bytes of at least one column. */
  public static byte[] encode(int[] columnIds, ColumnVector[] columns) {
    ByteWriter out = new ByteWriter(64);
    out.putVarLong(columns[0].size());
    for (int i = 0; i < columns.length; i++) {
      out.putVarLong(columnIds[i]);
      ColumnCodec.write(columns[i], out);
    }
    return out.toByteArray();
  }

  /** One column; NULLs if the rows came before the view read it. */
  public static ColumnVector decode(byte[] bytes, long columnId, DataType type) {
    ByteReader in = new ByteReader(bytes, "the late rows of a continuous aggregate");
    int rows = in.getCount(1);
    while (in.remaining() > 0) {
      if (in.getVarLong() == columnId) {
        return ColumnCodec.read(type, rows, in);
      }
      ColumnCodec.skip(rows, in);
    }
    return NullColumns.of(type, rows);
  }
}
