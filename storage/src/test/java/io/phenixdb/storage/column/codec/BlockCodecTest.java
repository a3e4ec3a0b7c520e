package io.phenixdb.storage.column.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorBlock;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Blocks and log columns come back bit for bit, and damaged ones are refused. */
@Tag("long")
class BlockCodecTest {
  private static final DataType VECTOR = DataType.vector(5, VectorElement.FLOAT32);
  private static final List<DataType> TYPES =
      List.of(
          DataType.BIGINT,
          DataType.DOUBLE,
          DataType.VARCHAR,
          VECTOR,
          DataType.array(DataType.VARCHAR),
          DataType.array(VECTOR));

  private final Random random = new Random(8);

  private ColumnVector column(DataType type, int rows, int shape, int nullsPercent) {
    ColumnBuilder builder = new ColumnBuilder(type);
    for (int row = 0; row < rows; row++) {
      if (random.nextInt(100) < nullsPercent) {
        builder.appendNull();
      } else {
        append(builder, type, shape);
      }
    }
    return builder.build();
  }

  private void append(ColumnBuilder builder, DataType type, int shape) {
    switch (type.layout()) {
      case LONG -> builder.appendLong(number(shape));
      case DOUBLE ->
          builder.appendDouble(
              shape == 0
                  ? -0.0
                  : shape == 1 ? random.nextInt(5) : Double.longBitsToDouble(random.nextLong()));
      case BYTES -> {
        byte[] bytes = new byte[shape == 0 ? 0 : random.nextInt(shape == 1 ? 2 : 40)];
        random.nextBytes(bytes);
        builder.appendBytes(bytes, 0, bytes.length);
      }
      case VECTOR -> {
        float[] vector = new float[type.precision()];
        for (int i = 0; i < vector.length; i++) {
          vector[i] =
              switch (shape) {
                case 0 -> random.nextInt(2);
                case 1 -> random.nextInt(-128, 128);
                case 2 -> Float.float16ToFloat((short) random.nextInt(0x7C00));
                default -> Float.intBitsToFloat(random.nextInt());
              };
        }
        builder.appendVector(vector, 0);
      }
      case ARRAY -> {
        for (int i = random.nextInt(4); i > 0; i--) {
          append(builder.elements(), type.component(), shape);
        }
        builder.endArray();
      }
    }
  }

  /** Columns as programs and instruments write them, with the most bytes that a value may take. */
  private static Map<String, Series> series() {
    Random random = new Random(12);
    Map<String, Series> all = new LinkedHashMap<>();
    all.put("row ids", numbers(0.01, i -> 70_000 + i));
    all.put("times a second apart", numbers(0.01, i -> 1_700_000_000_000_000L + i * 1_000_000L));
    all.put(
        "times with a jitter",
        numbers(1.4, i -> 1_700_000_000_000_000L + i * 1_000_000L + random.nextInt(900)));
    all.put("runs", numbers(0.1, i -> i / 300 * 7_919L % 1_000));
    all.put("few large ones", numbers(1.2, i -> random.nextInt(i % 100 == 0 ? 1 << 30 : 200)));
    all.put("prices", doubles(2, i -> random.nextInt(20_000) / 100.0));
    all.put("temperatures", doubles(1.3, i -> Math.round(20 + 9 * Math.sin(i / 50.0)) / 10.0));
    all.put(
        "prices and a few that are none",
        doubles(
            2.5,
            i -> i % 200 == 7 ? Double.NaN : i % 200 == 9 ? -0.0 : random.nextInt(9_999) / 100.0));
    all.put("once 32 bits wide", doubles(4.2, i -> (float) random.nextGaussian()));
    all.put("random between 0 and 1", doubles(7.1, i -> random.nextDouble()));
    all.put("any bits", doubles(8.01, i -> Double.longBitsToDouble(random.nextLong())));
    return all;
  }

  private record Series(double mostBytes, ColumnVector column) {}

  private static Series numbers(double mostBytes, IntToLongFunction value) {
    long[] values = new long[4096];
    Arrays.setAll(values, value::applyAsLong);
    return new Series(mostBytes, new LongColumn(DataType.BIGINT, values, null, 4096));
  }

  private static Series doubles(double mostBytes, IntToDoubleFunction value) {
    double[] values = new double[4096];
    Arrays.setAll(values, value);
    return new Series(mostBytes, new DoubleColumn(DataType.DOUBLE, values, null, 4096));
  }

  @Test
  void seriesTakeFewBytesAndComeBackBitForBit() {
    series()
        .forEach((name, series) -> {
          ColumnVector column = series.column();
          byte[] bytes = BlockCodec.encode(column, false);
          assertSame(column, BlockCodec.decode(ByteBuffer.wrap(bytes), column.type(), 4096, name));
          assertSame(column, readOneByOne(bytes, column));
          double each = bytes.length / 4096.0;
          assertTrue(each <= series.mostBytes(), () -> name + " take " + each + " bytes each");
        });
  }

  /** All rows, each read without the others. */
  private static ColumnVector readOneByOne(byte[] block, ColumnVector column) {
    EncodedColumn encoded =
        BlockCodec.open(
            ByteBuffer.wrap(block), RangeCheck.NONE, column.type(), column.size(), "test");
    ColumnBuilder rows = new ColumnBuilder(column.type());
    for (int row = 0; row < column.size(); row++) {
      encoded.append(row, rows);
    }
    return rows.build();
  }

  private long number(int shape) {
    return switch (shape) {
      case 0 -> 42;
      case 1 -> 1_000_000 + random.nextInt(100);
      case 2 -> random.nextBoolean() ? Long.MIN_VALUE : Long.MAX_VALUE;
      default -> random.nextLong() >> random.nextInt(64);
    };
  }

  private static void assertSame(ColumnVector expected, ColumnVector actual) {
    assertEquals(expected.type(), actual.type());
    assertEquals(expected.size(), actual.size());
    for (int row = 0; row < expected.size(); row++) {
      assertEquals(expected.isNull(row), actual.isNull(row));
      if (!expected.isNull(row)) {
        assertEquals(describe(expected, row), describe(actual, row));
      }
    }
  }

  private static String describe(ColumnVector column, int row) {
    return switch (column) {
      case LongColumn c -> Long.toString(c.get(row));
      case DoubleColumn c -> Long.toString(Double.doubleToRawLongBits(c.get(row)));
      case BytesColumn c -> Arrays.toString(c.get(row));
      case VectorColumn c -> {
        int[] bits = new int[c.dimension()];
        for (int i = 0; i < bits.length; i++) {
          bits[i] = Float.floatToRawIntBits(c.get(row)[i]);
        }
        yield Arrays.toString(bits);
      }
      case ArrayColumn c -> {
        StringBuilder text = new StringBuilder("[");
        for (int i = c.offsets()[row]; i < c.offsets()[row + 1]; i++) {
          text.append(describe(c.elements(), i)).append(',');
        }
        yield text.toString();
      }
    };
  }

  /** A block as segments before version 5 have it. */
  private static byte[] withNullVectors(VectorColumn column) {
    ByteWriter out = new ByteWriter(16);
    out.putByte(0);
    ColumnCodec.writeNulls(column.nulls(), column.size(), out);
    VectorBlocks.write(column, false, out);
    return out.toByteArray();
  }

  @Test
  void nullVectorsTakeNoSpaceAndSingleVectorsAreFound() {
    for (int shape = 0; shape < 4; shape++) {
      VectorColumn column = (VectorColumn) column(VECTOR, 1000, shape, 90);
      long present = IntStream.range(0, 1000).filter(row -> !column.isNull(row)).count();
      long mostBytes = 140 + present * VECTOR.precision() * Float.BYTES;
      byte[] block = BlockCodec.encode(column, false);
      ByteWriter log = new ByteWriter(16);
      ColumnCodec.writePacked(column, log);
      assertTrue(block.length <= mostBytes && log.size() <= mostBytes);
      for (byte[] bytes : List.of(block, withNullVectors(column))) {
        assertVectors(
            column, EncodedVectors.ofBlock(new ByteReader(bytes, "test"), VECTOR, 1000), bytes);
        assertSame(column, BlockCodec.decode(ByteBuffer.wrap(bytes), VECTOR, 1000, "test"));
      }
      byte[] logged = log.toByteArray();
      assertVectors(
          column, EncodedVectors.ofColumn(new ByteReader(logged, "test"), VECTOR, 1000), logged);
    }
  }

  private static void assertVectors(VectorColumn expected, EncodedVectors header, byte[] bytes) {
    VectorBlock inPlace = header.in(ByteBuffer.wrap(bytes));
    ColumnBuilder mapped = new ColumnBuilder(VECTOR);
    ColumnBuilder ranged = new ColumnBuilder(VECTOR);
    float[] vector = new float[VECTOR.precision()];
    for (int row = 0; row < expected.size(); row++) {
      ByteBuffer range =
          ByteBuffer.wrap(bytes).slice(header.from(row), header.to(row) - header.from(row));
      appendIf(mapped, inPlace.read(row, vector, 0), vector);
      appendIf(ranged, header.decode(range, row, vector, 0), vector);
    }
    assertSame(expected, mapped.build());
    assertSame(expected, ranged.build());
  }

  private static void appendIf(ColumnBuilder column, boolean present, float[] vector) {
    if (present) {
      column.appendVector(vector, 0);
    } else {
      column.appendNull();
    }
  }

  @Test
  void blocksComeBackBitForBit() {
    for (DataType type : TYPES) {
      for (int shape = 0; shape < 4; shape++) {
        for (int rows : new int[] {1, 2, 63, 64, 65, 1000}) {
          for (int nulls : new int[] {0, 30, 100}) {
            ColumnVector column = column(type, rows, shape, nulls);
            for (boolean heavy : new boolean[] {false, true}) {
              byte[] bytes = BlockCodec.encode(column, heavy);
              assertSame(column, BlockCodec.decode(ByteBuffer.wrap(bytes), type, rows, "test"));
              assertSame(column, readOneByOne(bytes, column));
            }
            ByteWriter out = new ByteWriter(16);
            ColumnCodec.write(column, out);
            ColumnCodec.writePacked(column, out);
            ColumnCodec.writePacked(column, out);
            ByteReader in = new ByteReader(out.toByteArray(), "test");
            assertSame(column, ColumnCodec.read(type, rows, in));
            ColumnCodec.skip(rows, in);
            assertSame(column, ColumnCodec.read(type, rows, in));
          }
        }
      }
    }
  }

  /** A sample at even distances would see whole numbers alone. */
  @Test
  void decimalsThatRepeatTheirDigitsAreShort() {
    double[] quarters = new double[4096];
    for (int i = 0; i < quarters.length; i++) {
      quarters[i] = i * 0.25;
    }
    ColumnVector column = new DoubleColumn(DataType.DOUBLE, quarters, null, quarters.length);
    assertTrue(BlockCodec.encode(column, false).length < 50);
  }

  @Test
  void theShortestCodecWins() {
    assertTrue(BlockCodec.encode(column(DataType.BIGINT, 4096, 0, 0), false).length < 20);
    assertTrue(BlockCodec.encode(column(DataType.BIGINT, 4096, 1, 0), false).length < 4096);
    assertTrue(BlockCodec.encode(column(VECTOR, 4096, 0, 0), false).length < 4096 * 5 / 8 + 20);
    assertTrue(BlockCodec.encode(column(VECTOR, 4096, 1, 0), false).length < 4096 * 5 + 20);
    assertTrue(BlockCodec.encode(column(VECTOR, 4096, 2, 0), false).length < 4096 * 10 + 20);
  }

  /** Decodes a block that may be damaged, and reads one row alone: XX001 or any value. */
  private void readDamaged(byte[] bytes, DataType type, int rows) {
    try {
      assertEquals(rows, BlockCodec.decode(ByteBuffer.wrap(bytes), type, rows, "x").size());
    } catch (DatabaseException e) {
      assertEquals(SqlState.DATA_CORRUPTED, e.state(), e.getMessage());
    }
    try {
      ColumnBuilder one = new ColumnBuilder(type);
      BlockCodec.open(ByteBuffer.wrap(bytes), RangeCheck.NONE, type, rows, "x")
          .append(random.nextInt(rows), one);
      assertEquals(1, one.size());
    } catch (DatabaseException e) {
      assertEquals(SqlState.DATA_CORRUPTED, e.state(), e.getMessage());
    }
  }

  @Test
  void arraysWithoutElementsComeBack() {
    for (DataType element : TYPES) {
      DataType type = DataType.array(element);
      ColumnBuilder arrays = new ColumnBuilder(type);
      arrays.appendNull();
      arrays.endArray();
      ColumnVector read =
          BlockCodec.decode(
              ByteBuffer.wrap(BlockCodec.encode(arrays.build(), false)), type, 2, "x");
      assertEquals(List.of(true, false), List.of(read.isNull(0), read.isNull(1)));
      assertEquals(0, ((ArrayColumn) read).elements().size());
    }
  }

  @Test
  void damagedBlocksAreRefusedOrDecodedButNeverCrash() {
    for (DataType type : TYPES) {
      for (int round = 0; round < 300; round++) {
        byte[] bytes = BlockCodec.encode(column(type, 100, random.nextInt(4), 20), round % 2 == 0);
        if (round % 3 == 0) {
          bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length));
        } else {
          bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        }
        readDamaged(bytes, type, 100);
      }
    }
  }

  @Test
  void damagedSeriesAreRefusedOrDecodedButNeverCrash() {
    for (Series series : series().values()) {
      byte[] whole = BlockCodec.encode(series.column(), false);
      for (int round = 0; round < 300; round++) {
        byte[] bytes = whole.clone();
        // The first bytes say how to read the others.
        bytes[random.nextInt(round % 2 == 0 ? Math.min(40, bytes.length) : bytes.length)] ^=
            (byte) (1 << random.nextInt(8));
        readDamaged(bytes, series.column().type(), 4096);
      }
    }
  }

  private static String codec(ColumnVector column, boolean heavy) {
    ByteBuffer block = ByteBuffer.wrap(BlockCodec.encode(column, heavy));
    return BlockCodec.codec(block, column.type(), column.size(), "a block");
  }

  @Test
  void aBlockTellsItsCodec() {
    int rows = 1000;
    ColumnBuilder places = new ColumnBuilder(DataType.BIGINT, rows);
    ColumnBuilder prices = new ColumnBuilder(DataType.DOUBLE, rows);
    ColumnBuilder words = new ColumnBuilder(DataType.VARCHAR, rows);
    ColumnBuilder texts = new ColumnBuilder(DataType.VARCHAR, rows);
    for (int i = 0; i < rows; i++) {
      places.appendLong(random.nextInt(1 << 20));
      prices.appendDouble(random.nextInt(1000) / 100.0);
      words.appendString("word " + i % 7);
      texts.appendString("text " + i);
    }
    ColumnVector text = texts.build();
    assertEquals("frame of reference", codec(places.build(), false));
    assertEquals("decimals", codec(prices.build(), false));
    assertEquals("dictionary", codec(words.build(), false));
    assertEquals("plain", codec(text, false));
    assertEquals("plain + zstd", codec(text, true));
  }

  @Test
  void packedNumbersOfEveryWidthComeBackAroundAnyValue() {
    Random seeded = new Random(8);
    for (int shift = 0; shift < Long.SIZE; shift++) {
      for (long center : new long[] {0, Long.MIN_VALUE, Long.MAX_VALUE}) {
        long[] values = new long[70];
        for (int i = 0; i < values.length; i++) {
          values[i] = center + (seeded.nextLong() >> shift);
        }
        LongColumn column = new LongColumn(DataType.BIGINT, values, null, values.length);
        ByteWriter out = new ByteWriter(16);
        ColumnCodec.writePacked(column, out);
        assertSame(
            column,
            ColumnCodec.read(
                DataType.BIGINT, values.length, new ByteReader(out.toByteArray(), "test")));
      }
    }
  }
}
