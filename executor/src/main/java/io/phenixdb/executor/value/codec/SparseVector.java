package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A value of SPARSEVEC. Its key orders it as the dense vector would be ordered, and then by its
 * dimension: each component is a sign, its index and its value, and a sign for zero ends them.
 *
 * @param components those that are not zero, by their index from 0
 */
public record SparseVector(int dimension, SortedMap<Integer, Float> components) {
  /** The largest dimension. */
  public static final int MAX_DIMENSION = 1_000_000_000;

  private static final int NEGATIVE = 0;
  private static final int END = 1;
  private static final int POSITIVE = 2;
  private static final int COMPONENT_BYTES = 9;

  /** The vector of all components. */
  static SparseVector of(float[] dense) {
    SortedMap<Integer, Float> components = new TreeMap<>();
    for (int i = 0; i < dense.length; i++) {
      if (dense[i] != 0) {
        components.put(i, dense[i]);
      }
    }
    return new SparseVector(dense.length, components);
  }

  /** The vector of a stored form. */
  public static SparseVector decode(byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    SortedMap<Integer, Float> components = new TreeMap<>();
    for (int sign = in.get(); sign != END; sign = in.get()) {
      int index = sign == NEGATIVE ? in.getInt() : ~in.getInt();
      int ordered = in.getInt();
      components.put(
          index, Float.intBitsToFloat(sign == NEGATIVE ? ~ordered : ordered ^ Integer.MIN_VALUE));
    }
    return new SparseVector(in.getInt(), components);
  }

  /** The stored form; 22000 for another dimension than the type's, or an index outside of it. */
  public byte[] encode(DataType type) {
    VectorCodec.requireDimension(dimension, 1, MAX_DIMENSION);
    VectorCodec.requireDimension(dimension, type);
    ByteBuffer key = ByteBuffer.allocate(components.size() * COMPONENT_BYTES + 1 + Integer.BYTES);
    components.forEach((index, component) -> {
      if (index < 0 || index >= dimension) {
        throw new DatabaseException(
            SqlState.DATA_EXCEPTION,
            "a sparse vector of " + dimension + " dimensions has no index " + (index + 1L));
      }
      if (VectorCodec.finite(component) != 0) {
        key.put((byte) (component < 0 ? NEGATIVE : POSITIVE));
        key.putInt(component < 0 ? index : ~index).putInt(VectorCodec.ordered(component));
      }
    });
    key.put((byte) END).putInt(dimension);
    return ExtendedValues.of(Arrays.copyOf(key.array(), key.position()));
  }

  /** All components; 54000 for more than a dense vector has. */
  float[] dense() {
    VectorCodec.requireDimension(dimension, 1, DataType.MAX_VECTOR_DIMENSION);
    float[] dense = new float[dimension];
    components.forEach((index, component) -> dense[index] = component);
    return dense;
  }
}
