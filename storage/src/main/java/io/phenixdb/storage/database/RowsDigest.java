package io.phenixdb.storage.database;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.runtime.file.Sha256;
import java.math.BigInteger;
import java.security.MessageDigest;

/**
 * A multiset hash of rows: the sum of their SHA-256 digests, which does not depend on their order.
 * Values are compared bit by bit. Confined to one thread.
 */
final class RowsDigest {
  private final MessageDigest sha256;
  private final ByteWriter encoded = new ByteWriter(256);
  private BigInteger sum = BigInteger.ZERO;

  /** The digest of no rows. */
  RowsDigest() {
    sha256 = Sha256.digest();
  }

  /** Adds some columns of all rows of a batch. */
  void add(Batch rows, int[] columns) {
    for (int row = 0; row < rows.size(); row++) {
      encoded.clear();
      for (int column : columns) {
        encode(rows.column(column), row);
      }
      sha256.update(encoded.array(), 0, encoded.size());
      sum = sum.add(new BigInteger(1, sha256.digest()));
    }
  }

  private void encode(ColumnVector column, int row) {
    encoded.putByte(column.isNull(row) ? 0 : 1);
    if (column.isNull(row)) {
      return;
    }
    switch (column) {
      case LongColumn longs -> encoded.putLong(longs.get(row));
      case DoubleColumn doubles -> encoded.putDoubles(doubles.values(), row, 1);
      case VectorColumn vectors ->
          encoded.putFloats(vectors.values(), row * vectors.dimension(), vectors.dimension());
      case BytesColumn bytes -> {
        encoded.putInt(bytes.length(row));
        encoded.putBytes(bytes.bytes(), bytes.start(row), bytes.length(row));
      }
      case ArrayColumn arrays -> {
        int[] offsets = arrays.offsets();
        encoded.putInt(offsets[row + 1] - offsets[row]);
        for (int element = offsets[row]; element < offsets[row + 1]; element++) {
          encode(arrays.elements(), element);
        }
      }
    }
  }

  /** Whether another digest has the same rows. */
  boolean matches(RowsDigest other) {
    return sum.equals(other.sum);
  }
}
