package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/**
 * A value of SPARSEVEC. Its key orders it as the dense vector would be ordered, and then by its
 * dimension: each component is a sign, its index and its value, and a sign for zero ends them.
 *
 * @param indexes those of the components that are not zero, ascending from 0
 * @param components the values at these indexes
 */
@SuppressWarnings("ArrayRecordComponent")
public record SparseVector(int dimension, int[] indexes, float[] components) {
  /** The largest dimension. */
  public static final int MAX_DIMENSION = 1_000_000_000;

  private static final int NEGATIVE = 0;
  private static final int END = 1;
  private static final int POSITIVE = 2;
  private static final int COMPONENT_BYTES = 9;

  /** The vector of all components. */
  static SparseVector of(float[] dense) {
    int[] indexes = IntStream.range(0, dense.length).filter(i -> dense[i] != 0).toArray();
    float[] components = new float[indexes.length];
    for (int i = 0; i < indexes.length; i++) {
      components[i] = dense[indexes[i]];
    }
    return new SparseVector(dense.length, indexes, components);
  }

  /** The vector of a stored form. */
  public static SparseVector decode(byte[] value) {
    return decode(value, 0, value.length);
  }

  /** The vector of the stored form between two positions. */
  public static SparseVector decode(byte[] bytes, int start, int end) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int[] indexes = new int[(end - start) / COMPONENT_BYTES];
    float[] components = new float[indexes.length];
    int at = start;
    for (int i = 0; i < indexes.length; i++, at += COMPONENT_BYTES) {
      boolean negative = bytes[at] == NEGATIVE;
      int ordered = in.getInt(at + 1 + Integer.BYTES);
      indexes[i] = negative ? in.getInt(at + 1) : ~in.getInt(at + 1);
      components[i] = Float.intBitsToFloat(negative ? ~ordered : ordered ^ Integer.MIN_VALUE);
    }
    return new SparseVector(in.getInt(at + 1), indexes, components);
  }

  /** The stored form; 22000 for another dimension than the type's, or an index outside of it. */
  public byte[] encode(DataType type) {
    VectorCodec.requireDimension(dimension, 1, MAX_DIMENSION);
    VectorCodec.requireDimension(dimension, type);
    ByteBuffer key = ByteBuffer.allocate(indexes.length * COMPONENT_BYTES + 1 + Integer.BYTES);
    for (int i = 0; i < indexes.length; i++) {
      int index = indexes[i];
      float component = components[i];
      if (index < 0 || index >= dimension) {
        throw new DatabaseException(
            SqlState.DATA_EXCEPTION,
            "a sparse vector of " + dimension + " dimensions has no index " + (index + 1L));
      }
      if (VectorCodec.finite(component) != 0) {
        key.put((byte) (component < 0 ? NEGATIVE : POSITIVE));
        key.putInt(component < 0 ? index : ~index).putInt(VectorCodec.ordered(component));
      }
    }
    key.put((byte) END).putInt(dimension);
    return ExtendedValues.of(key.array(), key.position(), key.position());
  }

  /** All components; 54000 for more than a dense vector has. */
  float[] dense() {
    VectorCodec.requireDimension(dimension, 1, DataType.MAX_VECTOR_DIMENSION);
    float[] dense = new float[dimension];
    for (int i = 0; i < indexes.length; i++) {
      dense[indexes[i]] = components[i];
    }
    return dense;
  }
}
