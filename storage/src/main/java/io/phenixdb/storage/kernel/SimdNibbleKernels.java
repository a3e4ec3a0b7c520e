package io.phenixdb.storage.kernel;

import static jdk.incubator.vector.VectorOperators.ADD;
import static jdk.incubator.vector.VectorOperators.ASHR;
import static jdk.incubator.vector.VectorOperators.LSHL;
import static jdk.incubator.vector.VectorOperators.LSHR;

import java.nio.ByteOrder;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.ShortVector;
import jdk.incubator.vector.VectorShape;
import jdk.incubator.vector.VectorSpecies;

/**
 * {@link NibbleKernels} for little-endian registers of 128 or 256 bits. As in {@link SignKernels},
 * no vector crosses a call.
 */
final class SimdNibbleKernels implements NibbleKernels {
  private static final VectorShape SHAPE =
      VectorShape.forBitSize(Math.clamp(VectorShape.preferredShape().vectorBitSize(), 128, 256));
  private static final VectorSpecies<Integer> I = VectorSpecies.of(int.class, SHAPE);
  private static final VectorSpecies<Short> S = VectorSpecies.of(short.class, SHAPE);
  private static final int INTS = I.length();
  private static final short NIBBLE = 15;

  /**
   * A mask for loop counters that changes no value. It keeps C2 from splitting a loop into a
   * pre-loop, an unrolled loop and a post-loop, which doubles the time of so few iterations.
   */
  private static final int SHORT_LOOP = 0xffff;

  /** Whether this machine has such registers. */
  static boolean isSupported() {
    return VectorShape.preferredShape().vectorBitSize() >= 128
        && ByteOrder.nativeOrder().equals(ByteOrder.LITTLE_ENDIAN);
  }

  @Override
  public void dotMany(short[] weights, int[] codes, int offset, int stride, int count, int[] out) {
    for (int from = 0; from < count; from += 2) {
      int second = Math.min(from + 1, count - 1);
      int a = offset + from * stride;
      int b = offset + second * stride;
      long sums = dotTwo(weights, 0, codes, a, b);
      long rest = INTS == BLOCK_INTS ? 0 : dotTwo(weights, 8, codes, a + 4, b + 4);
      out[from] = (int) sums + (int) rest;
      out[second] = (int) (sums >> 32) + (int) (rest >> 32);
    }
  }

  /** The products of two codes, which share the loads of the weights, in the halves of a long. */
  private static long dotTwo(short[] weights, int lane, int[] codes, int atA, int atB) {
    int end = weights.length - LANES;
    ShortVector sumA = ShortVector.fromArray(S, weights, end + lane);
    ShortVector sumB = sumA;
    int at = lane;
    do {
      ShortVector first = ShortVector.fromArray(S, weights, at);
      ShortVector second = ShortVector.fromArray(S, weights, at + 16);
      ShortVector third = ShortVector.fromArray(S, weights, at + 32);
      ShortVector fourth = ShortVector.fromArray(S, weights, at + 48);
      int word = (at >> 6) * BLOCK_INTS;
      ShortVector a = IntVector.fromArray(I, codes, atA + word).reinterpretAsShorts();
      sumA =
          sumA.add(a.mul(first).add(a.lanewise(LSHR, 4).mul(second)))
              .add(a.lanewise(LSHR, 8).mul(third).add(a.lanewise(LSHR, 12).mul(fourth)));
      ShortVector b = IntVector.fromArray(I, codes, atB + word).reinterpretAsShorts();
      sumB =
          sumB.add(b.mul(first).add(b.lanewise(LSHR, 4).mul(second)))
              .add(b.lanewise(LSHR, 8).mul(third).add(b.lanewise(LSHR, 12).mul(fourth)));
      at = (at + BLOCK) & SHORT_LOOP;
    } while (at < end);
    IntVector pairsA = sumA.reinterpretAsInts();
    int totalA =
        pairsA
            .lanewise(LSHL, 16)
            .lanewise(ASHR, 16)
            .add(pairsA.lanewise(ASHR, 16))
            .reduceLanes(ADD);
    IntVector pairsB = sumB.reinterpretAsInts();
    int totalB =
        pairsB
            .lanewise(LSHL, 16)
            .lanewise(ASHR, 16)
            .add(pairsB.lanewise(ASHR, 16))
            .reduceLanes(ADD);
    return (long) totalB << 32 | Integer.toUnsignedLong(totalA);
  }

  @Override
  public int dot(int[] left, int leftOffset, int[] right, int rightOffset, int blocks) {
    int sum = dotOfLanes(left, leftOffset, right, rightOffset, blocks);
    return INTS == BLOCK_INTS
        ? sum
        : sum + dotOfLanes(left, leftOffset + 4, right, rightOffset + 4, blocks);
  }

  private static int dotOfLanes(
      int[] left, int leftOffset, int[] right, int rightOffset, int blocks) {
    ShortVector sum = ShortVector.zero(S);
    for (int at = 0; at < blocks * BLOCK_INTS; at = (at + BLOCK_INTS) & SHORT_LOOP) {
      ShortVector a = IntVector.fromArray(I, left, leftOffset + at).reinterpretAsShorts();
      ShortVector b = IntVector.fromArray(I, right, rightOffset + at).reinterpretAsShorts();
      ShortVector first = a.and(NIBBLE).mul(b.and(NIBBLE));
      ShortVector second = a.lanewise(LSHR, 4).and(NIBBLE).mul(b.lanewise(LSHR, 4).and(NIBBLE));
      ShortVector third = a.lanewise(LSHR, 8).and(NIBBLE).mul(b.lanewise(LSHR, 8).and(NIBBLE));
      ShortVector fourth = a.lanewise(LSHR, 12).mul(b.lanewise(LSHR, 12));
      sum = sum.add(first.add(second).add(third.add(fourth)));
    }
    IntVector pairs = sum.reinterpretAsInts();
    return pairs.and(0xffff).add(pairs.lanewise(LSHR, 16)).reduceLanes(ADD);
  }
}
