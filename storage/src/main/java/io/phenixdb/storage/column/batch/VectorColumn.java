package io.phenixdb.storage.column.batch;

import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/** A column of vectors of one dimension: row-major {@code float[size * dimension]}. */
public final class VectorColumn extends ColumnVector implements VectorBlock {
  private final float[] values;

  /**
   * Wraps arrays without copying them.
   *
   * @param values row-major components, at least {@code size * type.precision()}
   * @param nulls null bitmap of at least {@code ceil(size / 64)} words, or null
   */
  public VectorColumn(DataType type, float[] values, long @Nullable [] nulls, int size) {
    super(type, nulls, size);
    assert values.length >= (long) size * type.precision() : values.length + " for " + size;
    this.values = values;
  }

  /** Components of each vector. */
  public int dimension() {
    return type.precision();
  }

  /** The component array itself; may be longer than {@code size * dimension}. */
  public float[] values() {
    return values;
  }

  /** A copy of the vector of a row. */
  public float[] get(int row) {
    int dimension = dimension();
    return java.util.Arrays.copyOfRange(values, row * dimension, (row + 1) * dimension);
  }

  @Override
  public VectorColumn gather(int[] positions, int count) {
    int dimension = dimension();
    float[] out = new float[Math.multiplyExact(count, dimension)];
    for (int i = 0; i < count; i++) {
      int position = positions[i];
      if (position >= 0) {
        System.arraycopy(values, position * dimension, out, i * dimension, dimension);
      }
    }
    return new VectorColumn(type, out, NullBits.gather(nulls, positions, count), count);
  }

  @Override
  public boolean read(int row, float[] out, int offset) {
    System.arraycopy(values, row * dimension(), out, offset, dimension());
    return !isNull(row);
  }

  @Override
  public int loadAhead(int row) {
    return Float.floatToRawIntBits(values[row * dimension()]);
  }
}
