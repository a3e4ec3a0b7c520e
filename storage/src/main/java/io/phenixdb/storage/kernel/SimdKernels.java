package io.phenixdb.storage.kernel;

import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorMask;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorShuffle;
import jdk.incubator.vector.VectorSpecies;

/**
 * The kernels over the JDK's Vector API at the machine's preferred width. Species are {@code static
 * final}, since passed as values they stop the compiler from seeing the width. Tails are masked.
 */
final class SimdKernels implements VectorKernels {
  private static final VectorSpecies<Float> F = FloatVector.SPECIES_PREFERRED;
  private static final int LANES = F.length();

  /** Whether there are registers for {@link SignKernels}. */
  private static final boolean WIDE = LANES >= 4;

  private static final VectorShuffle<Float> SWAP_8 = swap(8);
  private static final VectorShuffle<Float> SWAP_4 = swap(4);
  private static final VectorShuffle<Float> SWAP_2 = swap(2);
  private static final VectorShuffle<Float> SWAP_1 = swap(1);

  private final VectorKernels scalar = new ScalarKernels();

  private static VectorShuffle<Float> swap(int distance) {
    return VectorShuffle.fromOp(F, lane -> (lane ^ distance) & (LANES - 1));
  }

  /**
   * Adds up lanes in a fixed order: {@code reduceLanes} leaves the order open, and interpreted and
   * compiled code then differ in the last bit, so that equal vectors would not tie.
   */
  private static float sum(FloatVector lanes) {
    FloatVector v = lanes;
    if (LANES > 8) {
      v = v.add(v.rearrange(SWAP_8));
    }
    if (LANES > 4) {
      v = v.add(v.rearrange(SWAP_4));
    }
    if (LANES > 2) {
      v = v.add(v.rearrange(SWAP_2));
    }
    return v.add(v.rearrange(SWAP_1)).lane(0);
  }

  @Override
  public String description() {
    return "Vector API, " + F.vectorBitSize() + " bits" + (WIDE ? "" : ", table scan scalar");
  }

  @Override
  public float squaredL2(float[] a, int aOffset, float[] b, int bOffset, int length) {
    FloatVector s0 = FloatVector.zero(F);
    FloatVector s1 = s0;
    int i = 0;
    for (int limit = length - 2 * LANES; i <= limit; i += 2 * LANES) {
      FloatVector d0 = difference(a, aOffset + i, b, bOffset + i);
      FloatVector d1 = difference(a, aOffset + i + LANES, b, bOffset + i + LANES);
      s0 = d0.fma(d0, s0);
      s1 = d1.fma(d1, s1);
    }
    for (; i < length; i += LANES) {
      VectorMask<Float> rest = F.indexInRange(i, length);
      FloatVector d =
          FloatVector.fromArray(F, a, aOffset + i, rest)
              .sub(FloatVector.fromArray(F, b, bOffset + i, rest));
      s0 = d.fma(d, s0);
    }
    return sum(s0.add(s1));
  }

  private static FloatVector difference(float[] a, int aOffset, float[] b, int bOffset) {
    return FloatVector.fromArray(F, a, aOffset).sub(FloatVector.fromArray(F, b, bOffset));
  }

  @Override
  public float dot(float[] a, int aOffset, float[] b, int bOffset, int length) {
    FloatVector s0 = FloatVector.zero(F);
    FloatVector s1 = s0;
    int i = 0;
    for (int limit = length - 2 * LANES; i <= limit; i += 2 * LANES) {
      int x = aOffset + i;
      int y = bOffset + i;
      s0 = FloatVector.fromArray(F, a, x).fma(FloatVector.fromArray(F, b, y), s0);
      s1 = FloatVector.fromArray(F, a, x + LANES).fma(FloatVector.fromArray(F, b, y + LANES), s1);
    }
    for (; i < length; i += LANES) {
      VectorMask<Float> rest = F.indexInRange(i, length);
      s0 =
          FloatVector.fromArray(F, a, aOffset + i, rest)
              .fma(FloatVector.fromArray(F, b, bOffset + i, rest), s0);
    }
    return sum(s0.add(s1));
  }

  @Override
  public float manhattan(float[] a, int aOffset, float[] b, int bOffset, int length) {
    FloatVector s0 = FloatVector.zero(F);
    FloatVector s1 = s0;
    int i = 0;
    for (int limit = length - 2 * LANES; i <= limit; i += 2 * LANES) {
      s0 = s0.add(difference(a, aOffset + i, b, bOffset + i).abs());
      s1 = s1.add(difference(a, aOffset + i + LANES, b, bOffset + i + LANES).abs());
    }
    for (; i < length; i += LANES) {
      VectorMask<Float> tail = F.indexInRange(i, length);
      s0 =
          s0.add(
              FloatVector.fromArray(F, a, aOffset + i, tail)
                  .sub(FloatVector.fromArray(F, b, bOffset + i, tail))
                  .abs());
    }
    return sum(s0.add(s1));
  }

  @Override
  public int hamming(float[] a, int aOffset, float[] b, int bOffset, int length) {
    int count = 0;
    for (int i = 0; i < length; i += LANES) {
      VectorMask<Float> present = F.indexInRange(i, length);
      count +=
          FloatVector.fromArray(F, a, aOffset + i, present)
              .compare(VectorOperators.NE, FloatVector.fromArray(F, b, bOffset + i, present))
              .trueCount();
    }
    return count;
  }

  @Override
  public long jaccard(float[] a, int aOffset, float[] b, int bOffset, int length) {
    int intersection = 0;
    int union = 0;
    for (int i = 0; i < length; i += LANES) {
      VectorMask<Float> present = F.indexInRange(i, length);
      VectorMask<Float> inA =
          FloatVector.fromArray(F, a, aOffset + i, present).compare(VectorOperators.NE, 0f);
      VectorMask<Float> inB =
          FloatVector.fromArray(F, b, bOffset + i, present).compare(VectorOperators.NE, 0f);
      intersection += inA.and(inB).trueCount();
      union += inA.or(inB).trueCount();
    }
    return (long) intersection << 32 | union;
  }

  @Override
  public void squaredL2Many(
      float[] query,
      int queryOffset,
      float[][] rows,
      int[] offsets,
      int count,
      int length,
      float[] out) {
    if (count < 4) {
      for (int i = 0; i < count; i++) {
        out[i] = squaredL2(query, queryOffset, rows[i], offsets[i], length);
      }
      return;
    }
    for (int i = 0; i < count; i += 4) { // The last four may overlap those before.
      squaredL2Four(query, queryOffset, rows, offsets, Math.min(i, count - 4), length, out);
    }
  }

  @Override
  public void dotMany(
      float[] query,
      int queryOffset,
      float[][] rows,
      int[] offsets,
      int count,
      int length,
      float[] out) {
    if (count < 4) {
      for (int i = 0; i < count; i++) {
        out[i] = dot(query, queryOffset, rows[i], offsets[i], length);
      }
      return;
    }
    for (int i = 0; i < count; i += 4) { // The last four may overlap those before.
      dotFour(query, queryOffset, rows, offsets, Math.min(i, count - 4), length, out);
    }
  }

  /** squaredL2 of a vector and four others, each summed up in the order of {@link #squaredL2}. */
  private static void squaredL2Four(
      float[] query,
      int queryOffset,
      float[][] rows,
      int[] offsets,
      int first,
      int length,
      float[] out) {
    float[] a = rows[first];
    float[] b = rows[first + 1];
    float[] c = rows[first + 2];
    float[] d = rows[first + 3];
    int aOffset = offsets[first];
    int bOffset = offsets[first + 1];
    int cOffset = offsets[first + 2];
    int dOffset = offsets[first + 3];
    FloatVector a0 = FloatVector.zero(F);
    FloatVector b0 = a0;
    FloatVector c0 = a0;
    FloatVector d0 = a0;
    FloatVector a1 = a0;
    FloatVector b1 = a0;
    FloatVector c1 = a0;
    FloatVector d1 = a0;
    int i = 0;
    for (int limit = length - 2 * LANES; i <= limit; i += 2 * LANES) {
      FloatVector q = FloatVector.fromArray(F, query, queryOffset + i);
      FloatVector ax = FloatVector.fromArray(F, a, aOffset + i).sub(q);
      FloatVector bx = FloatVector.fromArray(F, b, bOffset + i).sub(q);
      FloatVector cx = FloatVector.fromArray(F, c, cOffset + i).sub(q);
      FloatVector dx = FloatVector.fromArray(F, d, dOffset + i).sub(q);
      a0 = ax.fma(ax, a0);
      b0 = bx.fma(bx, b0);
      c0 = cx.fma(cx, c0);
      d0 = dx.fma(dx, d0);
      q = FloatVector.fromArray(F, query, queryOffset + i + LANES);
      ax = FloatVector.fromArray(F, a, aOffset + i + LANES).sub(q);
      bx = FloatVector.fromArray(F, b, bOffset + i + LANES).sub(q);
      cx = FloatVector.fromArray(F, c, cOffset + i + LANES).sub(q);
      dx = FloatVector.fromArray(F, d, dOffset + i + LANES).sub(q);
      a1 = ax.fma(ax, a1);
      b1 = bx.fma(bx, b1);
      c1 = cx.fma(cx, c1);
      d1 = dx.fma(dx, d1);
    }
    for (; i < length; i += LANES) {
      VectorMask<Float> rest = F.indexInRange(i, length);
      FloatVector q = FloatVector.fromArray(F, query, queryOffset + i, rest);
      FloatVector ax = FloatVector.fromArray(F, a, aOffset + i, rest).sub(q);
      FloatVector bx = FloatVector.fromArray(F, b, bOffset + i, rest).sub(q);
      FloatVector cx = FloatVector.fromArray(F, c, cOffset + i, rest).sub(q);
      FloatVector dx = FloatVector.fromArray(F, d, dOffset + i, rest).sub(q);
      a0 = ax.fma(ax, a0);
      b0 = bx.fma(bx, b0);
      c0 = cx.fma(cx, c0);
      d0 = dx.fma(dx, d0);
    }
    out[first] = sum(a0.add(a1));
    out[first + 1] = sum(b0.add(b1));
    out[first + 2] = sum(c0.add(c1));
    out[first + 3] = sum(d0.add(d1));
  }

  /** dot of a vector and four others, each summed up in the order of {@link #dot}. */
  private static void dotFour(
      float[] query,
      int queryOffset,
      float[][] rows,
      int[] offsets,
      int first,
      int length,
      float[] out) {
    float[] a = rows[first];
    float[] b = rows[first + 1];
    float[] c = rows[first + 2];
    float[] d = rows[first + 3];
    int aOffset = offsets[first];
    int bOffset = offsets[first + 1];
    int cOffset = offsets[first + 2];
    int dOffset = offsets[first + 3];
    FloatVector a0 = FloatVector.zero(F);
    FloatVector b0 = a0;
    FloatVector c0 = a0;
    FloatVector d0 = a0;
    FloatVector a1 = a0;
    FloatVector b1 = a0;
    FloatVector c1 = a0;
    FloatVector d1 = a0;
    int i = 0;
    for (int limit = length - 2 * LANES; i <= limit; i += 2 * LANES) {
      FloatVector q = FloatVector.fromArray(F, query, queryOffset + i);
      a0 = FloatVector.fromArray(F, a, aOffset + i).fma(q, a0);
      b0 = FloatVector.fromArray(F, b, bOffset + i).fma(q, b0);
      c0 = FloatVector.fromArray(F, c, cOffset + i).fma(q, c0);
      d0 = FloatVector.fromArray(F, d, dOffset + i).fma(q, d0);
      q = FloatVector.fromArray(F, query, queryOffset + i + LANES);
      a1 = FloatVector.fromArray(F, a, aOffset + i + LANES).fma(q, a1);
      b1 = FloatVector.fromArray(F, b, bOffset + i + LANES).fma(q, b1);
      c1 = FloatVector.fromArray(F, c, cOffset + i + LANES).fma(q, c1);
      d1 = FloatVector.fromArray(F, d, dOffset + i + LANES).fma(q, d1);
    }
    for (; i < length; i += LANES) {
      VectorMask<Float> rest = F.indexInRange(i, length);
      FloatVector q = FloatVector.fromArray(F, query, queryOffset + i, rest);
      a0 = FloatVector.fromArray(F, a, aOffset + i, rest).fma(q, a0);
      b0 = FloatVector.fromArray(F, b, bOffset + i, rest).fma(q, b0);
      c0 = FloatVector.fromArray(F, c, cOffset + i, rest).fma(q, c0);
      d0 = FloatVector.fromArray(F, d, dOffset + i, rest).fma(q, d0);
    }
    out[first] = sum(a0.add(a1));
    out[first + 1] = sum(b0.add(b1));
    out[first + 2] = sum(c0.add(c1));
    out[first + 3] = sum(d0.add(d1));
  }

  @Override
  public void route(float[] query, int queryOffset, float[] centroids, int length, float[] out) {
    if (LANES == CENTROIDS) {
      routeLanes(query, queryOffset, centroids, length, out);
      return;
    }
    for (int lane = 0; lane < CENTROIDS; lane += 2 * LANES) {
      routeTwoRegisters(query, queryOffset, centroids, lane, length, out);
    }
  }

  /** Narrow registers share each cache line and each component of the query. */
  private static void routeTwoRegisters(
      float[] query, int queryOffset, float[] centroids, int lane, int length, float[] out) {
    FloatVector low0 = FloatVector.zero(F);
    FloatVector low1 = low0;
    FloatVector high0 = low0;
    FloatVector high1 = low0;
    for (int i = 0; i < length - 1; i += 2) {
      int row = i * CENTROIDS + lane;
      FloatVector first = FloatVector.broadcast(F, query[queryOffset + i]);
      FloatVector second = FloatVector.broadcast(F, query[queryOffset + i + 1]);
      FloatVector a = FloatVector.fromArray(F, centroids, row).sub(first);
      FloatVector b = FloatVector.fromArray(F, centroids, row + LANES).sub(first);
      FloatVector c = FloatVector.fromArray(F, centroids, row + CENTROIDS).sub(second);
      FloatVector d = FloatVector.fromArray(F, centroids, row + CENTROIDS + LANES).sub(second);
      low0 = a.fma(a, low0);
      high0 = b.fma(b, high0);
      low1 = c.fma(c, low1);
      high1 = d.fma(d, high1);
    }
    low0.add(low1).intoArray(out, lane);
    high0.add(high1).intoArray(out, lane + LANES);
    for (int i = lane; length % 2 == 1 && i < lane + 2 * LANES; i++) {
      float difference = centroids[(length - 1) * CENTROIDS + i] - query[queryOffset + length - 1];
      out[i] += difference * difference;
    }
  }

  private static void routeLanes(
      float[] query, int queryOffset, float[] centroids, int length, float[] out) {
    FloatVector s0 = FloatVector.zero(F);
    FloatVector s1 = s0;
    FloatVector s2 = s0;
    FloatVector s3 = s0;
    int i = 0;
    for (int limit = length - 4; i <= limit; i += 4) {
      int row = i * CENTROIDS;
      int q = queryOffset + i;
      FloatVector d0 = FloatVector.fromArray(F, centroids, row).sub(query[q]);
      FloatVector d1 = FloatVector.fromArray(F, centroids, row + CENTROIDS).sub(query[q + 1]);
      FloatVector d2 = FloatVector.fromArray(F, centroids, row + 2 * CENTROIDS).sub(query[q + 2]);
      FloatVector d3 = FloatVector.fromArray(F, centroids, row + 3 * CENTROIDS).sub(query[q + 3]);
      s0 = d0.fma(d0, s0);
      s1 = d1.fma(d1, s1);
      s2 = d2.fma(d2, s2);
      s3 = d3.fma(d3, s3);
    }
    for (; i < length; i++) {
      FloatVector d =
          FloatVector.fromArray(F, centroids, i * CENTROIDS).sub(query[queryOffset + i]);
      s0 = d.fma(d, s0);
    }
    s0.add(s1).add(s2.add(s3)).intoArray(out, 0);
  }

  @Override
  public void multiply(float[] values, int offset, float[] factors, int factorsOffset, int length) {
    int i = 0;
    for (int limit = length - LANES; i <= limit; i += LANES) {
      FloatVector.fromArray(F, values, offset + i)
          .mul(FloatVector.fromArray(F, factors, factorsOffset + i))
          .intoArray(values, offset + i);
    }
    for (; i < length; i++) {
      values[offset + i] *= factors[factorsOffset + i];
    }
  }

  @Override
  public void hadamard(float[] values, int offset, int length) {
    if (WIDE) {
      SignKernels.hadamard(values, offset, length);
    } else {
      scalar.hadamard(values, offset, length);
    }
  }

  @Override
  public void signTable(
      float[] query, int groups, int levels, byte[] table, float[] scratch, float[] scaleAndBase) {
    if (WIDE) {
      SignKernels.signTable(query, groups, levels, table, scratch, scaleAndBase);
    } else {
      scalar.signTable(query, groups, levels, table, scratch, scaleAndBase);
    }
  }

  @Override
  public long scanSigns(
      byte[] codes,
      int codesOffset,
      byte[] table,
      int groups,
      float[] slopes,
      float[] offsets,
      int factorsOffset,
      float scale,
      float base,
      float threshold,
      short[] scratch,
      float[] estimates) {
    if (!WIDE) {
      return scalar.scanSigns(
          codes,
          codesOffset,
          table,
          groups,
          slopes,
          offsets,
          factorsOffset,
          scale,
          base,
          threshold,
          scratch,
          estimates);
    }
    SignKernels.sumEntries(codes, codesOffset, table, groups, scratch);
    return SignKernels.estimate(
        scratch, slopes, offsets, factorsOffset, scale, base, threshold, estimates);
  }
}
