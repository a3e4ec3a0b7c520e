package io.phenixdb.storage.kernel;

import jdk.incubator.vector.LongVector;
import jdk.incubator.vector.VectorMask;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorSpecies;

/** The kernels over the JDK's Vector API at the machine's preferred width; tails are scalar. */
final class SimdLongKernels implements LongKernels {
  private static final VectorSpecies<Long> L = LongVector.SPECIES_PREFERRED;
  private static final int LANES = L.length();

  /**
   * NEON has two lanes, and neither makes a mask from bits nor compresses. The JVM would emulate
   * both, far slower than a plain loop.
   */
  private static final boolean SELECTS_LANES = LANES > 2;

  /** So few rows of a word are taken quicker one by one, which reads less of the memory, too. */
  private static final int FEW_ROWS = 12;

  @Override
  public int between(long[] values, int size, long from, long to, long[] mask) {
    int whole = size & -Long.SIZE;
    long width = to - from;
    int left = 0;
    for (int start = 0; start < whole; start += Long.SIZE) {
      int word = start >> 6;
      if (mask[word] != 0) {
        long bits = 0;
        for (int lane = 0; lane < Long.SIZE; lane += LANES) {
          // One comparison for two bounds: what is below the lower one wraps around.
          LongVector above = LongVector.fromArray(L, values, start + lane).sub(from);
          bits |= above.compare(VectorOperators.ULE, width).toLong() << lane;
        }
        bits &= mask[word];
        mask[word] = bits;
        left += Long.bitCount(bits);
      }
    }
    return whole == size
        ? left
        : left + ScalarLongKernels.between(values, whole, size, from, to, mask);
  }

  @Override
  public int except(long[] values, int size, long value, long[] mask) {
    int whole = size & -Long.SIZE;
    int left = 0;
    for (int start = 0; start < whole; start += Long.SIZE) {
      int word = start >> 6;
      if (mask[word] != 0) {
        long bits = 0;
        for (int lane = 0; lane < Long.SIZE; lane += LANES) {
          LongVector some = LongVector.fromArray(L, values, start + lane);
          bits |= some.compare(VectorOperators.NE, value).toLong() << lane;
        }
        bits &= mask[word];
        mask[word] = bits;
        left += Long.bitCount(bits);
      }
    }
    return whole == size ? left : left + ScalarLongKernels.except(values, whole, size, value, mask);
  }

  @Override
  public int less(long[] left, long[] right, int size, boolean wanted, long[] mask) {
    int whole = size & -Long.SIZE;
    int kept = 0;
    for (int start = 0; start < whole; start += Long.SIZE) {
      if (mask[start >> 6] != 0) {
        long bits = 0;
        for (int lane = 0; lane < Long.SIZE; lane += LANES) {
          LongVector some = LongVector.fromArray(L, left, start + lane);
          LongVector others = LongVector.fromArray(L, right, start + lane);
          bits |= some.compare(VectorOperators.LT, others).toLong() << lane;
        }
        kept += ScalarLongKernels.keep(mask, start >> 6, bits, wanted);
      }
    }
    return kept + ScalarLongKernels.less(left, right, whole, size, wanted, mask);
  }

  @Override
  public int equal(long[] left, long[] right, int size, boolean wanted, long[] mask) {
    int whole = size & -Long.SIZE;
    int kept = 0;
    for (int start = 0; start < whole; start += Long.SIZE) {
      if (mask[start >> 6] != 0) {
        long bits = 0;
        for (int lane = 0; lane < Long.SIZE; lane += LANES) {
          LongVector some = LongVector.fromArray(L, left, start + lane);
          LongVector others = LongVector.fromArray(L, right, start + lane);
          bits |= some.compare(VectorOperators.EQ, others).toLong() << lane;
        }
        kept += ScalarLongKernels.keep(mask, start >> 6, bits, wanted);
      }
    }
    return kept + ScalarLongKernels.equal(left, right, whole, size, wanted, mask);
  }

  @Override
  public void sum(long[] values, int size, long[] mask, long[] halves) {
    int whole = size & -Long.SIZE;
    int rows = 0;
    for (int word = 0; word < whole >> 6; word++) {
      rows += Long.bitCount(mask[word]);
    }
    if (!SELECTS_LANES || rows <= whole / Long.SIZE * FEW_ROWS / 2) {
      ScalarLongKernels.INSTANCE.sum(values, size, mask, halves);
      return;
    }
    // No branch within the loops: vectors that pass a junction would be put on the heap.
    LongVector wrapped = LongVector.zero(L);
    LongVector high = LongVector.zero(L);
    for (int start = 0; start < whole; start += Long.SIZE) {
      long bits = mask[start >> 6];
      for (int lane = 0; lane < Long.SIZE; lane += LANES) {
        VectorMask<Long> chosen = VectorMask.fromLong(L, bits >>> lane);
        LongVector some = LongVector.fromArray(L, values, start + lane);
        wrapped = wrapped.add(some, chosen);
        high = high.add(some.lanewise(VectorOperators.ASHR, 32), chosen);
      }
    }
    long upper = high.reduceLanes(VectorOperators.ADD);
    halves[0] += wrapped.reduceLanes(VectorOperators.ADD) - (upper << 32);
    halves[1] += upper;
    if (whole < size) {
      ScalarLongKernels.sum(values, whole, mask[whole >> 6], halves);
    }
  }

  @Override
  public void compress(long[] values, int size, long[] mask, long[] out) {
    int whole = size & -Long.SIZE;
    int room = out.length - LANES;
    int count = 0;
    for (int start = 0; start < whole; start += Long.SIZE) {
      long bits = mask[start >> 6];
      if (bits == -1) {
        System.arraycopy(values, start, out, count, Long.SIZE);
        count += Long.SIZE;
      } else if (SELECTS_LANES && Long.bitCount(bits) > FEW_ROWS && count + Long.SIZE <= room) {
        for (int lane = 0; lane < Long.SIZE; lane += LANES) {
          VectorMask<Long> chosen = VectorMask.fromLong(L, bits >>> lane);
          LongVector.fromArray(L, values, start + lane).compress(chosen).intoArray(out, count);
          count += Long.bitCount(bits >>> lane & (1L << LANES) - 1);
        }
      } else {
        count = ScalarLongKernels.compress(values, start, bits, out, count);
      }
    }
    if (whole < size) {
      ScalarLongKernels.compress(values, whole, mask[whole >> 6], out, count);
    }
  }
}
