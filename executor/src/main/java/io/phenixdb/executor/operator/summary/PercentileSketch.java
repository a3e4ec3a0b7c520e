package io.phenixdb.executor.operator.summary;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;

/**
 * A histogram whose buckets widen with their values, so that each percentile has a bounded relative
 * error. When buckets become too many, all are joined in pairs, as in UDDSketch. O(log buckets) a
 * value.
 *
 * <p>Departures: a bucket is a double without its last {@code shift} bits, so no logarithm is taken
 * and bytes are equal on all machines; and a few distinct values are kept exactly.
 *
 * <p>Its state depends only on the values, not on their order or on how they were split, so stored
 * and parallel results agree. That rules out t-digest and KLL.
 */
public final class PercentileSketch implements Summary {
  private static final int MAX_EXACT = 128;
  private static final int MAX_BUCKETS = 1024;

  /** Leaves 9 bits of the fraction, for an error of 0.1 %. */
  private static final int FIRST_SHIFT = 43;

  /** Leaves the exponent, of which there are only a few thousand. */
  private static final int LAST_SHIFT = 52;

  private static final long INFINITY_BITS = Double.doubleToLongBits(Double.POSITIVE_INFINITY);

  private long[] keys = new long[4];
  private long[] counts = new long[4];
  private int size;
  private int shift;
  private long total;
  private double min = Double.POSITIVE_INFINITY;
  private double max = Double.NEGATIVE_INFINITY;

  /** Adds a value that is not NaN. */
  public void add(double value) {
    double plain = value + 0.0; // -0 is 0
    min = Math.min(min, plain);
    max = Math.max(max, plain);
    total++;
    count(key(plain), 1);
  }

  /** 0 for 0, else with the value's sign; keys are in the order of their values. */
  private long key(double value) {
    long bucket = (Double.doubleToLongBits(Math.abs(value)) >>> shift) + 1;
    return value == 0 ? 0 : value < 0 ? -bucket : bucket;
  }

  private static long widened(long key, int bits) {
    return key == 0 ? 0 : Long.signum(key) * (((Math.abs(key) - 1) >>> bits) + 1);
  }

  private void count(long key, long count) {
    int place = Arrays.binarySearch(keys, 0, size, key);
    if (place >= 0) {
      counts[place] += count;
      return;
    }
    place = -place - 1;
    if (size == keys.length) {
      keys = Arrays.copyOf(keys, 2 * size);
      counts = Arrays.copyOf(counts, 2 * size);
    }
    System.arraycopy(keys, place, keys, place + 1, size - place);
    System.arraycopy(counts, place, counts, place + 1, size - place);
    keys[place] = key;
    counts[place] = count;
    size++;
    while (isTooFine()) {
      widen(Math.max(FIRST_SHIFT, shift + 1));
    }
  }

  private boolean isTooFine() {
    return shift < LAST_SHIFT && size > (shift == 0 ? MAX_EXACT : MAX_BUCKETS);
  }

  private void widen(int wider) {
    int kept = 0;
    for (int i = 0; i < size; i++) {
      long key = widened(keys[i], wider - shift);
      if (kept > 0 && keys[kept - 1] == key) {
        counts[kept - 1] += counts[i];
      } else {
        keys[kept] = key;
        counts[kept++] = counts[i];
      }
    }
    size = kept;
    shift = wider;
  }

  @Override
  public void merge(Summary summary) {
    PercentileSketch other = (PercentileSketch) summary;
    if (total + other.total < 0) {
      throw Errors.resultOutOfRange("ROLLUP", DataType.BIGINT);
    }
    total += other.total;
    min = Math.min(min, other.min);
    max = Math.max(max, other.max);
    widen(Math.max(shift, other.shift));
    for (int i = 0; i < other.size; i++) {
      count(widened(other.keys[i], shift - other.shift), other.counts[i]);
    }
  }

  /** The first value at or above a fraction of all, within {@link #relativeError}; else 22023. */
  public double percentile(double fraction) {
    if (!(fraction >= 0 && fraction <= 1)) {
      throw Errors.invalidArgument(
          "the fraction " + fraction + " of a percentile must be between 0 and 1");
    }
    long rank = (long) Math.ceil(fraction * total);
    if (rank <= 1 || rank >= total) {
      return rank <= 1 ? min : max;
    }
    int place = 0;
    for (long seen = counts[0]; seen < rank; seen += counts[place]) {
      place++;
    }
    return middle(place);
  }

  private double middle(int place) {
    long key = keys[place];
    long bits = ((Math.abs(key) - 1) << shift) + ((1L << shift) >>> 1);
    double magnitude = key == 0 ? 0 : Double.longBitsToDouble(Math.min(bits, INFINITY_BITS));
    return Math.clamp(key < 0 ? -magnitude : magnitude, min, max);
  }

  /** The share of the values that are not above one; NaN is above all. */
  public double rank(double value) {
    long seen = 0;
    for (int place = 0; place < size && !(middle(place) > value); place++) {
      seen += counts[place];
    }
    return (double) seen / total;
  }

  /** How many values there are. */
  public long count() {
    return total;
  }

  /** The most that a percentile is off by, as a share of the true one. */
  public double relativeError() {
    return shift == 0 ? 0 : Math.scalb(1.0, shift - LAST_SHIFT - 1);
  }

  @Override
  public SummaryKind kind() {
    return SummaryKind.PERCENTILES;
  }

  @Override
  public void write(ByteWriter out) {
    out.putByte(shift);
    out.putDoubles(new double[] {min, max}, 0, 2);
    out.putVarLong(size);
    long before = key(min);
    for (int i = 0; i < size; i++) {
      out.putVarLong(keys[i] - before);
      out.putVarLong(counts[i]);
      before = keys[i];
    }
  }

  static PercentileSketch read(ByteReader in) {
    PercentileSketch sketch = new PercentileSketch();
    sketch.shift = in.getByte();
    double[] limits = in.getDoubles(2);
    sketch.min = limits[0] + 0.0;
    sketch.max = limits[1] + 0.0;
    sketch.size = in.getCount(2);
    SummaryKind.check(
        (sketch.shift == 0 || (sketch.shift >= FIRST_SHIFT && sketch.shift <= LAST_SHIFT))
            && sketch.min <= sketch.max
            && sketch.size > 0
            && !sketch.isTooFine());
    sketch.keys = new long[sketch.size];
    sketch.counts = new long[sketch.size];
    long before = sketch.key(sketch.min);
    for (int i = 0; i < sketch.size; i++) {
      sketch.keys[i] = before + in.getVarLong();
      sketch.counts[i] = in.getVarLong();
      sketch.total += sketch.counts[i];
      SummaryKind.check(i == 0 ? sketch.keys[i] == before : sketch.keys[i] > before);
      SummaryKind.check(sketch.counts[i] > 0 && sketch.total > 0);
      before = sketch.keys[i];
    }
    SummaryKind.check(before == sketch.key(sketch.max));
    return sketch;
  }

  @Override
  public long sizeBytes() {
    return 96 + 16L * keys.length;
  }
}
