package io.phenixdb.executor.file.page;

import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import org.jspecify.annotations.Nullable;

/** The values of a page of integers, floats or booleans. Confined to one thread. */
record NumberValues(Source source) implements PageValues {
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  /** Writes the next values to the beginning of an array. */
  @FunctionalInterface
  interface Source {
    void read(long[] out, int count);
  }

  /** Values of 4 or 8 bytes, one after the other. */
  static NumberValues plain(ByteBuffer in, int widthBytes) {
    if (widthBytes == Long.BYTES) {
      LongBuffer longs = in.asLongBuffer();
      return new NumberValues((out, count) -> longs.get(out, 0, count));
    }
    return new NumberValues((out, count) -> {
      int from = PageValues.take(in, Math.multiplyExact(count, Integer.BYTES)).position();
      byte[] bytes = in.array();
      for (int i = 0; i < count; i++) {
        out[i] = (int) INTS.get(bytes, from + i * Integer.BYTES);
      }
    });
  }

  static NumberValues ofDeltas(DeltaDecoder deltas, int widthBytes) {
    if (widthBytes == Long.BYTES) {
      return new NumberValues(deltas::read);
    }
    return new NumberValues((out, count) -> {
      deltas.read(out, count);
      for (int i = 0; i < count; i++) {
        out[i] = (int) out[i];
      }
    });
  }

  static NumberValues ofTruths(HybridDecoder bits) {
    return new NumberValues((out, count) -> {
      long[] zeros = bits.readZeros(count);
      for (int i = 0; i < count; i++) {
        out[i] = zeros == null ? 1 : (~zeros[i >> 6] >>> i) & 1;
      }
    });
  }

  @Override
  public StoredRows read(int rows, long @Nullable [] nulls, int present) {
    long[] values = new long[rows];
    source.read(values, present);
    if (nulls != null) {
      // The values move backward to their rows, without a branch that could not be predicted.
      for (int row = rows - 1, from = present; from <= row; row--) {
        int isPresent = (int) (~nulls[row >> 6] >>> row) & 1;
        from -= isPresent;
        values[row] = values[from] & -isPresent;
      }
    }
    return new StoredRows(new LongColumn(DataType.BIGINT, values, nulls, rows), null, nulls);
  }
}
