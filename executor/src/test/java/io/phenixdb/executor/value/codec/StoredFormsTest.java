package io.phenixdb.executor.value.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.value.codec.Hstore.Pair;
import io.phenixdb.executor.value.codec.Hstore.Text;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigInteger;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Readers that work in place agree with plain models, and writers keep the stored bytes. */
class StoredFormsTest {
  private static final long SEED = 108;
  private static final List<String> TEXTS = List.of("", "a", "b", "ab", "é", "😀", "x".repeat(300));

  @ParameterizedTest
  @MethodSource
  void valuesHaveTheirStoredBytes(ExtendedKind kind, String text, String hex) {
    DataType type = DataType.of(kind);
    byte[] value = TypeCodec.of(type).parse(text, type, DatetimeInput.in(ZoneOffset.UTC));

    assertEquals(hex, HexFormat.of().formatHex(value));
    assertEquals(text, TypeCodec.of(type).text(value, type, TextOutput.standard(ZoneOffset.UTC)));
  }

  static Stream<Arguments> valuesHaveTheirStoredBytes() {
    return Stream.of(
        Arguments.of(ExtendedKind.HSTORE, "\"b\"=>NULL, \"é\"=>\"\"", "04030162000302c3a9030000"),
        Arguments.of(ExtendedKind.HSTORE, "", "0000"),
        Arguments.of(ExtendedKind.INET, "200.1.2.3/9", "04c800000009c801020300"),
        Arguments.of(
            ExtendedKind.INET,
            "8001::ff:1/120",
            "1080010000000000000000000000ff00007880010000000000000000000000ff000100"),
        Arguments.of(ExtendedKind.INT4RANGE, "empty", "0300000100000000000000000c"),
        Arguments.of(
            ExtendedKind.INT4RANGE,
            "[-1,5)",
            "01017fffffffffffffff0001018000000000000005000301ffffffffffffffff0105000000000000000100000000000000001c"),
        Arguments.of(
            ExtendedKind.NUMRANGE,
            "(,1.50]",
            "00020001018100ff010f000001030003068100010f010101020000000000000013"),
        Arguments.of(ExtendedKind.INT4MULTIRANGE, "{}", "0001"),
        Arguments.of(
            ExtendedKind.INT4MULTIRANGE,
            "{[1,)}",
            "0101800000000000000100020201010323010180000000000000010002020103010100000000000000000102000000000000001426"),
        Arguments.of(
            ExtendedKind.SPARSEVEC,
            "{1:-0.5,3:2}/5",
            "000000000040ffffff02fffffffdc0000000010000000500"),
        Arguments.of(ExtendedKind.NUMERIC, "-120.500", "7efffd575e640201"),
        Arguments.of(ExtendedKind.NUMERIC, "0.00", "8000000201"));
  }

  @Test
  void anHstoreHasTheFirstValueOfEachName() {
    Random random = new Random(SEED);
    for (int i = 0; i < 2_000; i++) {
      Map<String, @Nullable String> model = new HashMap<>();
      List<Pair> pairs = new ArrayList<>();
      for (int left = random.nextInt(8); left > 0; left--) {
        String name = TEXTS.get(random.nextInt(TEXTS.size()));
        String value = random.nextBoolean() ? null : TEXTS.get(random.nextInt(TEXTS.size()));
        pairs.add(new Pair(Text.of(name), value == null ? null : Text.of(value)));
        if (!model.containsKey(name)) {
          model.put(name, value);
        }
      }
      byte[] stored = Hstore.of(pairs).encode();
      Hstore read = Hstore.decode(stored, 0, stored.length);

      assertEquals(model, HstoreCodec.pairs(stored), "seed " + SEED);
      for (String name : TEXTS) {
        assertEquals(model.containsKey(name), read.indexOf(Text.of(name)) >= 0, "seed " + SEED);
        assertEquals(
            model.get(name), Objects.toString(read.get(Text.of(name)), null), "seed " + SEED);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {Network.IPV4_BITS, Network.IPV6_BITS})
  void networksAgreeWithTheirNumbers(int width) {
    Random random = new Random(SEED);
    for (int i = 0; i < 5_000; i++) {
      BigInteger address = new BigInteger(width, random);
      BigInteger near = address.flipBit(random.nextInt(width));
      int prefix = random.nextInt(width + 1);
      int hostBits = width - prefix;
      Network value = Network.of(width, address, prefix);
      String message = "seed " + SEED + ": " + value.text();

      assertEquals(value, Network.decode(value.encode(), 0), message);
      assertEquals(
          address.shiftRight(hostBits).shiftLeft(hostBits), value.network().address(), message);
      assertEquals(
          BigInteger.TWO.pow(hostBits).subtract(BigInteger.ONE),
          value.netmask().inverted().address(),
          message);
      assertEquals(
          address.xor(near).bitLength() <= hostBits,
          value.contains(Network.of(width, near, width)),
          message);
    }
  }

  @Test
  void aTruncatedPackedValueIsReportedAsCorrupt() {
    @Nullable Object[] values = {
      1L, null, 2.5, new byte[200], new float[] {1, -2}, new Object[] {3L}
    };
    byte[] stored = ExtendedValues.tail(PackedValues.asTail(new ByteWriter(0), values));

    assertArrayEquals(values, new PackedReader(stored, 0, stored.length).all());
    for (int end = 0; end < stored.length; end++) {
      PackedReader in = new PackedReader(stored, 0, end);
      assertEquals(SqlState.DATA_CORRUPTED, assertThrows(DatabaseException.class, in::all).state());
    }
  }
}
