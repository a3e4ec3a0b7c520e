package io.phenixdb.benchmarks.series;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.codec.BlockCodec;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** How many values of a series are read from their blocks in a microsecond. */
final class DecodingSpeed {
  private static final int BLOCK_ROWS = 4_096;
  private static final long WARM_UP_NANOS = 300_000_000;
  private static final int SAMPLES = 7;

  private record Block(ByteBuffer bytes, int rows) {}

  private DecodingSpeed() {}

  /**
   * The median of a few looks at all blocks.
   *
   * @param heavy as blocks are in COLD
   */
  static double valuesPerMicro(SeriesFile series, boolean heavy) {
    List<Block> blocks = new ArrayList<>();
    for (int from = 0; from < series.values().length; from += BLOCK_ROWS) {
      int rows = Math.min(BLOCK_ROWS, series.values().length - from);
      double[] values = Arrays.copyOfRange(series.values(), from, from + rows);
      ColumnVector column = new DoubleColumn(DataType.DOUBLE, values, null, rows);
      blocks.add(new Block(ByteBuffer.wrap(BlockCodec.encode(column, heavy)), rows));
    }
    for (long start = System.nanoTime(); System.nanoTime() - start < WARM_UP_NANOS; ) {
      decode(blocks);
    }
    double[] samples = new double[SAMPLES];
    for (int i = 0; i < SAMPLES; i++) {
      long start = System.nanoTime();
      decode(blocks);
      samples[i] = series.values().length * 1e3 / (System.nanoTime() - start);
    }
    Arrays.sort(samples);
    return samples[SAMPLES / 2];
  }

  private static void decode(List<Block> blocks) {
    for (Block block : blocks) {
      ColumnVector column =
          BlockCodec.decode(block.bytes.duplicate(), DataType.DOUBLE, block.rows, "a series");
      if (column.size() != block.rows) {
        throw new IllegalStateException(column.size() + " values of " + block.rows);
      }
    }
  }
}
