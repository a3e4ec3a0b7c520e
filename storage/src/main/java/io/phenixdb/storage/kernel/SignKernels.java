package io.phenixdb.storage.kernel;

import static io.phenixdb.storage.kernel.VectorKernels.GROUP;

import jdk.incubator.vector.ByteVector;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.IntVector;
import jdk.incubator.vector.ShortVector;
import jdk.incubator.vector.VectorMask;
import jdk.incubator.vector.VectorOperators;
import jdk.incubator.vector.VectorShape;
import jdk.incubator.vector.VectorShuffle;
import jdk.incubator.vector.VectorSpecies;

/**
 * The kernels of sign codes, for vectors of 128 to 512 bits. The lookup table of a group of six
 * signs has 64 bytes: one register, or two or four of which each code chooses one.
 *
 * <p>No method here takes or returns a vector: whether the compiler inlines a call depends on what
 * it has compiled before, and a vector that crosses a call that it does not inline becomes an
 * object (measured: 50 times slower, in some processes and not in others).
 */
final class SignKernels {
  private static final VectorShape SHAPE =
      VectorShape.forBitSize(Math.clamp(VectorShape.preferredShape().vectorBitSize(), 128, 512));
  private static final VectorSpecies<Float> F = VectorSpecies.of(float.class, SHAPE);
  private static final VectorSpecies<Integer> I = VectorSpecies.of(int.class, SHAPE);
  private static final VectorSpecies<Short> S = VectorSpecies.of(short.class, SHAPE);
  private static final VectorSpecies<Byte> B = VectorSpecies.of(byte.class, SHAPE);
  private static final int LANES = F.length();
  private static final int BYTES = B.length();

  /** A float whose mantissa's low bits are an unsigned integer once that is or-ed in: 2^23. */
  private static final int MAGIC_BITS = 0x4B000000;

  private static final float MAGIC = 8_388_608f;

  private static final VectorShuffle<Float> SWAP_1 = swap(1);
  private static final VectorShuffle<Float> SWAP_2 = swap(2);
  private static final VectorShuffle<Float> SWAP_4 = swap(4);
  private static final VectorShuffle<Float> SWAP_8 = swap(8);

  /** Signs of bit {@code j} in lane {@code l}, -1 where it is clear: {@code SIGNS[j * 16 + l]}. */
  private static final float[] SIGNS = signs();

  private SignKernels() {}

  private static VectorShuffle<Float> swap(int distance) {
    return VectorShuffle.fromOp(F, lane -> (lane ^ distance) & (LANES - 1));
  }

  private static float[] signs() {
    float[] signs = new float[64];
    for (int j = 0; j < 4; j++) {
      for (int lane = 0; lane < 16; lane++) {
        signs[j * 16 + lane] = (lane >> j & 1) == 1 ? 1 : -1;
      }
    }
    return signs;
  }

  /** See {@link VectorKernels#hadamard}. */
  static void hadamard(float[] values, int offset, int length) {
    hadamardLanes(values, offset, length, (float) (1 / Math.sqrt(length)));
    for (int half = LANES; half < length; half <<= 1) {
      for (int start = offset; start < offset + length; start += half << 1) {
        for (int i = start; i < start + half; i += LANES) {
          FloatVector a = FloatVector.fromArray(F, values, i);
          FloatVector b = FloatVector.fromArray(F, values, i + half);
          a.add(b).intoArray(values, i);
          a.sub(b).intoArray(values, i + half);
        }
      }
    }
  }

  /** The innermost levels of the transform, inside each register, and the scaling. */
  private static void hadamardLanes(float[] values, int offset, int length, float norm) {
    FloatVector n1 = FloatVector.fromArray(F, SIGNS, 0).neg();
    FloatVector n2 = FloatVector.fromArray(F, SIGNS, 16).neg();
    FloatVector n4 = FloatVector.fromArray(F, SIGNS, 32).neg();
    FloatVector n8 = FloatVector.fromArray(F, SIGNS, 48).neg();
    for (int i = offset; i < offset + length; i += LANES) {
      FloatVector v = FloatVector.fromArray(F, values, i).mul(norm);
      v = v.fma(n1, v.rearrange(SWAP_1));
      v = v.fma(n2, v.rearrange(SWAP_2));
      if (LANES > 4) {
        v = v.fma(n4, v.rearrange(SWAP_4));
      }
      if (LANES > 8) {
        v = v.fma(n8, v.rearrange(SWAP_8));
      }
      v.intoArray(values, i);
    }
  }

  static void signTable(
      float[] query, int groups, int levels, byte[] table, float[] scratch, float[] scaleAndBase) {
    float widest = 0;
    float base = 0;
    for (int group = 0; group < groups; group++) {
      float sum = tableGroup(query, group * GROUP, scratch, group * 64);
      widest = Math.max(widest, sum);
      base -= sum;
    }
    float scale = 2 * widest / levels;
    float inverse = scale > 0 ? 1 / scale : 0;
    for (int group = 0; group < groups; group++) {
      for (int lane = 0; lane < 16; lane += LANES) {
        pack(scratch, group * 64 + lane, inverse, table, group * 64 + 4 * lane);
      }
    }
    scaleAndBase[0] = scale;
    scaleAndBase[1] = base;
  }

  /** The 64 sums of one group, shifted to start at zero; returns half of their range. */
  private static float tableGroup(float[] query, int at, float[] out, int outOffset) {
    float q4 = query[at + 4];
    float q5 = query[at + 5];
    float sum =
        Math.abs(query[at])
            + Math.abs(query[at + 1])
            + Math.abs(query[at + 2])
            + Math.abs(query[at + 3])
            + Math.abs(q4)
            + Math.abs(q5);
    for (int lane = 0; lane < 16; lane += LANES) {
      FloatVector low =
          FloatVector.fromArray(F, SIGNS, lane)
              .mul(query[at])
              .add(FloatVector.fromArray(F, SIGNS, lane + 16).mul(query[at + 1]))
              .add(
                  FloatVector.fromArray(F, SIGNS, lane + 32)
                      .mul(query[at + 2])
                      .add(FloatVector.fromArray(F, SIGNS, lane + 48).mul(query[at + 3])))
              .add(sum);
      low.sub(q4 + q5).intoArray(out, outOffset + lane);
      low.add(q4 - q5).intoArray(out, outOffset + lane + 16);
      low.add(q5 - q4).intoArray(out, outOffset + lane + 32);
      low.add(q4 + q5).intoArray(out, outOffset + lane + 48);
    }
    return sum;
  }

  /** Quantizes sums of a group: the same lanes of its four runs of 16 become the bytes of ints. */
  private static void pack(float[] sums, int at, float inverse, byte[] table, int tableOffset) {
    FloatVector factor = FloatVector.broadcast(F, inverse);
    FloatVector magic = FloatVector.broadcast(F, MAGIC); // The low bits become the integer.
    IntVector first =
        FloatVector.fromArray(F, sums, at).max(0f).fma(factor, magic).reinterpretAsInts();
    IntVector second =
        FloatVector.fromArray(F, sums, at + 16).max(0f).fma(factor, magic).reinterpretAsInts();
    IntVector third =
        FloatVector.fromArray(F, sums, at + 32).max(0f).fma(factor, magic).reinterpretAsInts();
    IntVector fourth =
        FloatVector.fromArray(F, sums, at + 48).max(0f).fma(factor, magic).reinterpretAsInts();
    first
        .and(0xff)
        .or(second.and(0xff).lanewise(VectorOperators.LSHL, 8))
        .or(third.and(0xff).lanewise(VectorOperators.LSHL, 16))
        .or(fourth.lanewise(VectorOperators.LSHL, 24))
        .reinterpretAsBytes()
        .intoArray(table, tableOffset);
  }

  /** Adds up the table entries of 64 codes: sums of even bytes, then of odd bytes, as 16 bits. */
  static void sumEntries(byte[] codes, int codesOffset, byte[] table, int groups, short[] sums) {
    if (BYTES == 64) {
      sumWhole(codes, codesOffset, table, groups, sums);
      return;
    }
    for (int first = 0; first < 64; first += BYTES) {
      sumPart(codes, codesOffset + first, table, groups, sums, first / 2);
    }
  }

  /** The sums of as many codes as a register holds, where a table takes several. */
  private static void sumPart(
      byte[] codes, int codesOffset, byte[] table, int groups, short[] sums, int sumsOffset) {
    ShortVector all = ShortVector.zero(S);
    ShortVector odd = all;
    for (int at = 0; at < groups * 64; at += 64) {
      ByteVector code = ByteVector.fromArray(B, codes, codesOffset + at);
      // A selection takes each code modulo the length of a register.
      ByteVector low = code.selectFrom(ByteVector.fromArray(B, table, at));
      ByteVector high = code.selectFrom(ByteVector.fromArray(B, table, at + 32));
      if (BYTES == 16) {
        VectorMask<Byte> second = code.and((byte) 16).compare(VectorOperators.GT, (byte) 0);
        low = low.blend(code.selectFrom(ByteVector.fromArray(B, table, at + 16)), second);
        high = high.blend(code.selectFrom(ByteVector.fromArray(B, table, at + 48)), second);
      }
      ShortVector entries =
          low.blend(high, code.compare(VectorOperators.GT, (byte) 31)).reinterpretAsShorts();
      odd = odd.add(entries.lanewise(VectorOperators.LSHR, 8));
      all = all.add(entries);
    }
    all.sub(odd.lanewise(VectorOperators.LSHL, 8)).intoArray(sums, sumsOffset);
    odd.intoArray(sums, sumsOffset + 32);
  }

  private static void sumWhole(
      byte[] codes, int codesOffset, byte[] table, int groups, short[] sums) {
    ShortVector all = ShortVector.zero(S);
    ShortVector odd = all;
    for (int group = 0; group < groups; group++) {
      ShortVector entries =
          ByteVector.fromArray(B, codes, codesOffset + group * 64)
              .selectFrom(ByteVector.fromArray(B, table, group * 64))
              .reinterpretAsShorts();
      odd = odd.add(entries.lanewise(VectorOperators.LSHR, 8));
      all = all.add(entries);
    }
    all.sub(odd.lanewise(VectorOperators.LSHL, 8)).intoArray(sums, 0);
    odd.intoArray(sums, 32);
  }

  /** Estimates of 64 vectors from their sums; says which are not at least the threshold. */
  static long estimate(
      short[] sums,
      float[] slopes,
      float[] offsets,
      int factorsOffset,
      float scale,
      float base,
      float threshold,
      float[] estimates) {
    IntVector magicBits = IntVector.broadcast(I, MAGIC_BITS);
    FloatVector scales = FloatVector.broadcast(F, scale);
    FloatVector bases = FloatVector.broadcast(F, base);
    long excluded = 0;
    for (int first = 0; first < 64; first += LANES) {
      FloatVector estimate =
          ShortVector.fromArray(S, sums, (first & 32) + 2 * (first & 15))
              .reinterpretAsInts()
              .lanewise(VectorOperators.LSHR, first & 16)
              .and(0xffff)
              .or(magicBits)
              .reinterpretAsFloats()
              .sub(MAGIC)
              .fma(scales, bases)
              .fma(
                  FloatVector.fromArray(F, slopes, factorsOffset + first),
                  FloatVector.fromArray(F, offsets, factorsOffset + first));
      estimate.intoArray(estimates, first);
      excluded |= estimate.compare(VectorOperators.GE, threshold).toLong() << first;
    }
    return ~excluded;
  }
}
