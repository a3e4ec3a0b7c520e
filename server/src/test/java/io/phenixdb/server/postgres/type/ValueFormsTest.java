package io.phenixdb.server.postgres.type;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.IntervalStyle;
import io.phenixdb.executor.value.codec.PostgresNumbers;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.error.DatabaseException;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueFormsTest {
  private final long seed = System.nanoTime();
  private final Random random = new Random(seed);

  private static ClientMessage message(byte[] bytes) {
    return new ClientMessage('B', bytes, 0, bytes.length);
  }

  @Test
  void exactNumbersComeBackFromTheirBinaryForm() {
    for (int i = 0; i < 20_000; i++) {
      BigDecimal value =
          new BigDecimal(new BigInteger(random.nextInt(126), random), random.nextInt(38));
      BigDecimal signed = random.nextBoolean() ? value : value.negate();
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      ServerOutput out = new ServerOutput(bytes);
      writeNumber(out, signed);
      out.flush();
      assertEquals(
          signed,
          ExtendedForms.read(message(bytes.toByteArray()), DataType.NUMERIC),
          "seed " + seed);
    }
  }

  /** As PostgreSQL 15 sends them. */
  @ParameterizedTest
  @CsvSource({
    "12345.678, 0003000100000003000109291a7c",
    "-0.0001, 0001ffff400000040001",
    "10000, 00010001000000000001",
    "0.00, 0000000000000002"
  })
  void exactNumbersHaveTheBytesOfPostgres(String text, String expected) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ServerOutput out = new ServerOutput(bytes);
    writeNumber(out, new BigDecimal(text));
    out.flush();
    assertEquals(expected, HexFormat.of().formatHex(bytes.toByteArray()));
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1", "0.5, 0.5", "1e15, 1e+15", "123456789012345, 123456789012345", "1e-5, 1e-05",
    "0.0001, 0.0001", "-1.5e300, -1.5e+300", "NaN, NaN", "-Infinity, -Infinity", "-0.0, -0"
  })
  void floatingPointNumbersHaveTheTextOfPostgres(double value, String text) {
    assertEquals(text, PostgresNumbers.of(value));
  }

  @Test
  void floatingPointNumbersComeBackFromTheirText() {
    for (int i = 0; i < 20_000; i++) {
      double value = Double.longBitsToDouble(random.nextLong());
      assertEquals(value, Double.parseDouble(PostgresNumbers.of(value)), "seed " + seed);
      float single = Float.intBitsToFloat(random.nextInt());
      assertEquals(single, Float.parseFloat(PostgresNumbers.of(single)), "seed " + seed);
    }
  }

  @Test
  void randomBytesAreValuesOrErrorsOfTheDatabase() {
    WireType[] types = WireType.values();
    for (int i = 0; i < 100_000; i++) {
      byte[] bytes = new byte[random.nextInt(48)];
      random.nextBytes(bytes);
      if (random.nextBoolean()) {
        for (int zero = 0; zero < bytes.length; zero += 1 + random.nextInt(3)) {
          bytes[zero] = 0;
        }
      }
      int oid =
          random.nextInt(4) == 0
              ? WireType.oid(
                  io.phenixdb.storage.column.type.DataType.array(
                      io.phenixdb.storage.column.type.DataType.VARCHAR))
              : types[random.nextInt(types.length)].oid();
      try {
        ParameterValue.ofBinary(message(bytes), oid);
      } catch (DatabaseException e) {
        assertEquals(5, e.state().code().length());
      } catch (RuntimeException e) {
        throw new AssertionError("seed " + seed + ", OID " + oid, e);
      }
    }
  }

  @Test
  void sparseVectorsAreReadWhole() {
    assertArrayEquals(new float[] {0.5f, 0, 2, 0, 0}, SparseVector.ofText("{1:0.5,3:2}/5"));
    assertArrayEquals(new float[3], SparseVector.ofText("{}/3"));
    byte[] binary =
        HexFormat.of().parseHex("00000003" + "00000001" + "00000000" + "00000002" + "3f800000");
    assertArrayEquals(new float[] {0, 0, 1}, SparseVector.ofBinary(message(binary)));
    for (String wrong : new String[] {"{1:1}", "{0:1}/3", "{4:1}/3", "{1}/3", "{1:x}/3", "{}/0"}) {
      assertThrows(DatabaseException.class, () -> SparseVector.ofText(wrong), wrong);
    }
  }

  @Test
  void intervalsHaveTheTextOfPostgres() {
    assertEquals("1 year 2 mons", IntervalStyle.POSTGRES.text(new Interval(14, 0, 0)));
    assertEquals("-1 mons", IntervalStyle.POSTGRES.text(new Interval(-1, 0, 0)));
    assertEquals("00:00:00", IntervalStyle.POSTGRES.text(Interval.ofMicros(0)));
    assertEquals(
        "1 day 02:03:04.5", IntervalStyle.POSTGRES.text(Interval.ofMicros(93_784_500_000L)));
    assertEquals("-00:00:01", IntervalStyle.POSTGRES.text(Interval.ofMicros(-1_000_000)));
  }

  private static void writeNumber(ServerOutput out, BigDecimal value) {
    BinaryForms.of(DataType.NUMERIC)
        .write(out, BoxedValues.repeat(DataType.NUMERIC, Numerics.encode(value), 1), 0);
  }
}
