package io.phenixdb.executor.file.page;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The plain values of a page of byte arrays of one length. Confined to one thread. */
record FixedValues(ByteBuffer in, int widthBytes) implements PageValues {
  @Override
  public int fitting(int rows, long bytes) {
    return Math.clamp(bytes / Math.max(1, widthBytes), 1, rows);
  }

  @Override
  public StoredRows read(int rows, long @Nullable [] nulls, int present) {
    ByteBuffer taken = PageValues.take(in, Math.multiplyExact(present, widthBytes));
    byte[] bytes = Arrays.copyOfRange(in.array(), taken.position(), taken.limit());
    int[] offsets = new int[rows + 1];
    for (int row = 0, end = 0; row < rows; row++) {
      end += NullBits.isNull(nulls, row) ? 0 : widthBytes;
      offsets[row + 1] = end;
    }
    return new StoredRows(
        new BytesColumn(DataType.VARBINARY, bytes, offsets, nulls, rows), null, nulls);
  }
}
