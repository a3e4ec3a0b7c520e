package io.phenixdb.executor.operator.summary;

import com.dynatrace.hash4j.distinctcount.UltraLogLog;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Counts distinct hashes: exactly as long as they take no more room than the registers would, then
 * by UltraLogLog, a HyperLogLog with registers of a byte and a standard error of {@code 0.78 /
 * sqrt(registers)}.
 */
public final class DistinctSketch implements Summary {
  /** For a standard error of 0.6 %. */
  public static final int DEFAULT_REGISTERS = 1 << 14;

  private static final int MIN_PRECISION = 4;
  private static final int MAX_PRECISION = 18;

  /** The logarithm of the number of registers. */
  private int precision;

  private long[] hashes = new long[2];
  private int size;
  private @Nullable UltraLogLog registers;

  /** An empty sketch with at least this many registers; 22023 when they are out of bounds. */
  public DistinctSketch(long registers) {
    if (registers < 1 << MIN_PRECISION || registers > 1 << MAX_PRECISION) {
      throw Errors.invalidArgument(
          "HYPERLOGLOG takes 16 to 262144 buckets, not " + registers + "; 16384 err by 0.6 %");
    }
    this.precision = Long.SIZE - Long.numberOfLeadingZeros(registers - 1);
  }

  /** Adds a value by its {@link ValueHash}. */
  public void add(long hash) {
    if (registers != null) {
      registers.add(hash);
      return;
    }
    int place = -Arrays.binarySearch(hashes, 0, size, hash) - 1;
    if (place >= 0) {
      hashes = size < hashes.length ? hashes : Arrays.copyOf(hashes, 2 * size);
      System.arraycopy(hashes, place, hashes, place + 1, size++ - place);
      hashes[place] = hash;
      if (size > maxHashes()) {
        registers = asRegisters();
      }
    }
  }

  private int maxHashes() {
    return (1 << precision) / Long.BYTES;
  }

  /** Registers of the present precision with all that was added; the hashes are given up. */
  private UltraLogLog asRegisters() {
    if (registers != null) {
      return registers.getP() == precision ? registers : registers.downsize(precision);
    }
    UltraLogLog all = UltraLogLog.create(precision);
    Arrays.stream(hashes, 0, size).forEach(all::add);
    hashes = new long[0];
    size = 0;
    return all;
  }

  /** Of two sizes the smaller one counts. */
  @Override
  public void merge(Summary summary) {
    DistinctSketch other = (DistinctSketch) summary;
    precision = Math.min(precision, other.precision);
    if (other.registers != null) {
      registers = asRegisters().add(other.registers);
    } else if (registers != null || size > maxHashes()) {
      registers = asRegisters();
    }
    Arrays.stream(other.hashes, 0, other.size).forEach(this::add);
  }

  /** The estimate. */
  public long count() {
    return registers == null
        ? size
        : Math.round(registers.getDistinctCountEstimate(UltraLogLog.OPTIMAL_FGRA_ESTIMATOR));
  }

  @Override
  public SummaryKind kind() {
    return SummaryKind.DISTINCT_VALUES;
  }

  @Override
  public void write(ByteWriter out) {
    out.putByte(precision);
    out.putVarLong(size);
    if (registers == null) {
      out.putLongs(hashes, 0, size);
    } else {
      out.putBytes(registers.getState(), 0, 1 << precision);
    }
  }

  static DistinctSketch read(ByteReader in) {
    int precision = in.getByte();
    SummaryKind.check(precision >= MIN_PRECISION && precision <= MAX_PRECISION);
    DistinctSketch sketch = new DistinctSketch(1L << precision);
    sketch.size = in.getCount(Long.BYTES);
    SummaryKind.check(sketch.size <= sketch.maxHashes());
    sketch.hashes = in.getLongs(sketch.size);
    for (int i = 1; i < sketch.size; i++) {
      SummaryKind.check(sketch.hashes[i - 1] < sketch.hashes[i]);
    }
    if (sketch.size == 0) {
      byte[] state = in.getBytes(1 << precision);
      for (byte register : state) {
        SummaryKind.check(register == 0 || Byte.toUnsignedInt(register) >= 4 * (precision - 1));
      }
      sketch.registers = UltraLogLog.wrap(state);
    }
    return sketch;
  }

  @Override
  public long sizeBytes() {
    return 64 + (registers == null ? (long) Long.BYTES * hashes.length : 1L << precision);
  }
}
