package io.phenixdb.storage.column.codec;

import java.util.Arrays;

/**
 * Codecs of 64-bit numbers. The shortest encoding is chosen: plain, constant, bit-packed frame of
 * reference with or without exceptions, delta, or run-length. Stateless.
 */
final class LongBlocks {
  static final int PLAIN = 0;
  static final int CONSTANT = 1;
  static final int FRAME_OF_REFERENCE = 2;
  static final int DIFFERENCES = 3;
  static final int PATCHED_FRAME = 4;
  static final int RUNS = 5;

  /** Numbers within numbers: runs of differences, each kept as numbers again. */
  private static final int MAX_DEPTH = 3;

  /** With fewer equal numbers in a row runs are not worth a try. */
  private static final int MIN_RUN = 4;

  private static final int SAMPLED_STEPS = 256;
  private static final int STEPS_IN_A_ROW = 32;

  private static final String UNKNOWN_CODEC = "an unknown codec of numbers, ";

  private LongBlocks() {}

  static void write(long[] values, int count, ByteWriter out) {
    write(values, count, 0, out);
  }

  private static void write(long[] values, int count, int depth, ByteWriter out) {
    NumberFrame frame = NumberFrame.of(values, count);
    if (frame.bits() > 0 || frame.exceptions() > 0) {
      int runs = runs(values, count);
      if (depth < MAX_DEPTH
          && runs * MIN_RUN <= count
          && writeRuns(values, count, runs, frame, depth, out)) {
        return;
      }
      if (depth == 0
          && count > 2
          && mayHaveSmallSteps(values, count, frame)
          && writeDifferences(values, count, frame, out)) {
        return;
      }
    }
    writeFrame(values, count, frame, out);
  }

  /** Writes the differences between neighbours, unless the frame is shorter. */
  private static boolean writeDifferences(
      long[] values, int count, NumberFrame frame, ByteWriter out) {
    long[] differences = new long[count - 1];
    for (int i = 0; i < differences.length; i++) {
      differences[i] = values[i + 1] - values[i];
    }
    int start = out.size();
    out.putByte(DIFFERENCES);
    out.putLong(values[0]);
    write(differences, count - 1, 1, out);
    if (out.size() - start < frame.bytes()) {
      return true;
    }
    out.truncate(start);
    return false;
  }

  /**
   * Whether a sample of the differences between neighbours has runs, or is narrower than the frame.
   */
  private static boolean mayHaveSmallSteps(long[] values, int count, NumberFrame frame) {
    if (count <= 2 * SAMPLED_STEPS) {
      return true;
    }
    long[] steps = new long[SAMPLED_STEPS];
    int distance = count / (SAMPLED_STEPS / STEPS_IN_A_ROW);
    for (int i = 0; i < steps.length; i++) {
      int at = i / STEPS_IN_A_ROW * distance + i % STEPS_IN_A_ROW;
      steps[i] = values[at + 1] - values[at];
    }
    return hasRuns(steps, steps.length)
        || (long) NumberFrame.of(steps, steps.length).bits() * count / Byte.SIZE < frame.bytes();
  }

  private static void writeFrame(long[] values, int count, NumberFrame frame, ByteWriter out) {
    if (frame.bits() == 64) {
      out.putByte(PLAIN);
      out.putLongs(values, 0, count);
    } else if (frame.exceptions() > 0) {
      out.putByte(PATCHED_FRAME);
      out.putLong(frame.base());
      out.putByte(frame.bits());
      writeExceptions(values, count, frame, out);
      writePacked(values, count, frame, out);
    } else if (frame.bits() == 0) {
      out.putByte(CONSTANT);
      out.putLong(frame.base());
    } else {
      out.putByte(FRAME_OF_REFERENCE);
      out.putLong(frame.base());
      out.putByte(frame.bits());
      writePacked(values, count, frame, out);
    }
  }

  private static void writePacked(long[] values, int count, NumberFrame frame, ByteWriter out) {
    long[] words = BitPacking.pack(values, count, frame.base(), frame.bits());
    out.putLongs(words, 0, words.length);
  }

  /** Where differences need more bits, and what these are. */
  private static void writeExceptions(long[] values, int count, NumberFrame frame, ByteWriter out) {
    out.putVarLong(frame.exceptions());
    int last = -1;
    for (int i = 0; i < count; i++) {
      long high = values[i] - frame.base() >>> frame.bits();
      if (high != 0) {
        out.putVarLong(i - last - 1L);
        out.putVarLong(high);
        last = i;
      }
    }
  }

  /** Whether there are few enough runs of equal numbers to be worth a try. */
  static boolean hasRuns(long[] values, int count) {
    return runs(values, count) * MIN_RUN <= count;
  }

  private static int runs(long[] values, int count) {
    int runs = 1;
    for (int i = 1; i < count; i++) {
      long change = values[i] ^ values[i - 1];
      runs += (int) ((change | -change) >>> 63);
    }
    return runs;
  }

  /** Writes runs, unless the frame is shorter. */
  private static boolean writeRuns(
      long[] values, int count, int runs, NumberFrame frame, int depth, ByteWriter out) {
    long[] starts = new long[runs];
    long[] lengths = new long[runs];
    int run = -1;
    for (int i = 0; i < count; i++) {
      if (i == 0 || values[i] != values[i - 1]) {
        starts[++run] = values[i];
      }
      lengths[run]++;
    }
    ByteWriter inRuns = new ByteWriter(64);
    write(starts, runs, depth + 1, inRuns);
    write(lengths, runs, depth + 1, inRuns);
    if (inRuns.size() + 4 >= frame.bytes()) {
      return false;
    }
    out.putByte(RUNS);
    out.putVarLong(runs);
    out.putBytes(inRuns.array(), 0, inRuns.size());
    return true;
  }

  static long[] read(int count, ByteReader in) {
    return read(in.getByte(), count, 0, in);
  }

  /** Reads numbers whose codec is known already. */
  static long[] read(int codec, int count, ByteReader in) {
    return read(codec, count, 0, in);
  }

  private static long[] read(int codec, int count, int depth, ByteReader in) {
    checkDepth(depth, in);
    return switch (codec) {
      case PLAIN -> in.getLongs(count);
      case CONSTANT -> {
        long value = in.getLong();
        long[] values = new long[in.fitting(count)];
        Arrays.fill(values, value);
        yield values;
      }
      case FRAME_OF_REFERENCE -> readFrame(count, in);
      case DIFFERENCES -> readDifferences(count, depth, in);
      case PATCHED_FRAME -> readPatched(count, in);
      case RUNS -> filled(readRuns(count, depth, in), in.fitting(count));
      default -> throw in.corrupt(UNKNOWN_CODEC + codec);
    };
  }

  /** Makes numbers ready for being read one at a time, and passes over them. */
  static EncodedNumbers open(int count, ByteReader in) {
    return open(in.getByte(), count, 0, in);
  }

  /** The same for numbers whose codec is known already. */
  static EncodedNumbers open(int codec, int count, ByteReader in) {
    return open(codec, count, 0, in);
  }

  private static EncodedNumbers open(int codec, int count, int depth, ByteReader in) {
    checkDepth(depth, in);
    return switch (codec) {
      case PLAIN -> new EncodedNumbers.Packed(in.viewLongs(count), Long.SIZE, 0);
      case CONSTANT -> new EncodedNumbers.Same(in.getLong());
      case FRAME_OF_REFERENCE -> openFrame(in.getLong(), bits(in), count, in);
      case PATCHED_FRAME -> {
        long min = in.getLong();
        int bits = bits(in);
        Exceptions exceptions = readExceptions(count, in);
        EncodedNumbers frame = openFrame(min, bits, count, in);
        yield new EncodedNumbers.Patched(frame, bits, exceptions.positions, exceptions.high);
      }
      case DIFFERENCES -> {
        checkDifferences(count, in);
        long first = in.getLong();
        yield new EncodedNumbers.Summed(first, open(in.getByte(), count - 1, depth + 1, in));
      }
      case RUNS -> readRuns(count, depth, in);
      default -> throw in.corrupt(UNKNOWN_CODEC + codec);
    };
  }

  /** The same for packed differences to the smallest number. */
  static EncodedNumbers openFrame(long min, int bits, int count, ByteReader in) {
    return bits == 0
        ? new EncodedNumbers.Same(min)
        : new EncodedNumbers.Packed(in.viewLongs(BitPacking.words(count, bits)), bits, min);
  }

  private static long[] readFrame(int count, ByteReader in) {
    long min = in.getLong();
    int bits = bits(in);
    return BitPacking.unpack(
        in.getLongs(BitPacking.words(count, bits)), in.fitting(count), min, bits);
  }

  private static int bits(ByteReader in) {
    int bits = in.getByte();
    if (bits > 63) {
      throw in.corrupt("numbers of " + bits + " bits");
    }
    return bits;
  }

  private static void checkDepth(int depth, ByteReader in) {
    if (depth > MAX_DEPTH) {
      throw in.corrupt("numbers within numbers without end");
    }
  }

  private static void checkDifferences(int count, ByteReader in) {
    if (count < 1) {
      throw in.corrupt("differences between " + count + " numbers");
    }
  }

  private static long[] readDifferences(int count, int depth, ByteReader in) {
    checkDifferences(count, in);
    long value = in.getLong();
    long[] differences = read(in.getByte(), count - 1, depth + 1, in);
    long[] values = new long[count];
    values[0] = value;
    for (int i = 1; i < count; i++) {
      value += differences[i - 1];
      values[i] = value;
    }
    return values;
  }

  /** Where differences need more bits, ascending, and what is above the bits of all. */
  private record Exceptions(int[] positions, long[] high) {}

  private static Exceptions readExceptions(int count, ByteReader in) {
    int exceptions = in.getCount(2);
    int[] positions = new int[exceptions];
    long[] high = new long[exceptions];
    long last = -1;
    for (int i = 0; i < exceptions; i++) {
      last += in.getVarLong() + 1;
      if (last < i || last >= count) {
        throw in.corrupt("an exception at number " + last);
      }
      positions[i] = (int) last;
      high[i] = in.getVarLong();
    }
    return new Exceptions(positions, high);
  }

  private static long[] readPatched(int count, ByteReader in) {
    long min = in.getLong();
    int bits = bits(in);
    Exceptions exceptions = readExceptions(count, in);
    long[] words = in.getLongs(BitPacking.words(count, bits));
    long[] values = BitPacking.unpack(words, in.fitting(count), min, bits);
    for (int i = 0; i < exceptions.high.length; i++) {
      values[exceptions.positions[i]] += exceptions.high[i] << bits;
    }
    return values;
  }

  private static EncodedNumbers.Runs readRuns(int count, int depth, ByteReader in) {
    long runs = in.getVarLong();
    if (runs < 1 || runs > count) {
      throw in.corrupt(runs + " runs of " + count + " numbers");
    }
    long[] values = read(in.getByte(), (int) runs, depth + 1, in);
    long[] lengths = read(in.getByte(), (int) runs, depth + 1, in);
    long left = count;
    for (long length : lengths) {
      if (length < 1 || length > left) {
        throw in.corrupt("a run of " + length + " numbers");
      }
      left -= length;
    }
    if (left != 0) {
      throw in.corrupt("runs of " + (count - left) + " numbers, " + count + " expected");
    }
    return new EncodedNumbers.Runs(values, lengths);
  }

  private static long[] filled(EncodedNumbers.Runs runs, int count) {
    long[] values = new long[count];
    int at = 0;
    for (int run = 0; run < runs.lengths().length; run++) {
      int end = at + (int) runs.lengths()[run];
      Arrays.fill(values, at, end, runs.values()[run]);
      at = end;
    }
    return values;
  }
}
