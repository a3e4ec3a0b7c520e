package io.phenixdb.executor.operator.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.index.key.KeyEncoder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The keys of an index must sort as {@link ValueOrder} sorts their values. */
class KeyEncodingTest {
  private static final int VALUES = 120;

  /** Extended types are compared by the very bytes that their keys hold. */
  private static Stream<DataType> typesOf(TypeKind kind) {
    return switch (kind) {
      case NULL, JSON, EXTENDED -> Stream.of();
      case DECIMAL -> Stream.of(DataType.decimal(18, 2), DataType.decimal(38, 2));
      case CHAR -> Stream.of(DataType.character(12));
      case ENUM -> Stream.of(DataType.of(new EnumType(1, "e", "e", List.of())));
      case ARRAY -> Stream.of(DataType.array(DataType.VARCHAR), DataType.array(DataType.BIGINT));
      case VECTOR -> Stream.of(DataType.vector(2, VectorElement.FLOAT32));
      default -> Stream.of(DataType.of(kind));
    };
  }

  static Stream<DataType> types() {
    return Arrays.stream(TypeKind.values()).flatMap(KeyEncodingTest::typesOf);
  }

  private static @Nullable Object value(DataType type, Random random) {
    if (random.nextInt(10) == 0) {
      return null;
    }
    return switch (type.layout()) {
      case LONG -> random.nextLong() >> random.nextInt(Long.SIZE);
      case DOUBLE ->
          random.nextBoolean()
              ? Double.longBitsToDouble(random.nextLong())
              : new double[] {0.0, -0.0, Double.NaN, Double.NEGATIVE_INFINITY}[random.nextInt(4)];
      case BYTES -> {
        boolean fixed = type.kind() == TypeKind.DECIMAL || type.kind() == TypeKind.UUID;
        byte[] bytes = new byte[fixed ? 16 : random.nextInt(4)];
        byte[] alphabet = {0, 1, 2, ' ', 'a', -128, -4, -3, -2, -1};
        for (int i = 0; i < bytes.length; i++) {
          bytes[i] = fixed && random.nextInt(8) > 0 ? 0 : alphabet[random.nextInt(alphabet.length)];
        }
        yield bytes;
      }
      case VECTOR -> new float[] {random.nextInt(3) - 1, random.nextFloat()};
      case ARRAY ->
          Stream.generate(() -> value(Objects.requireNonNull(type.component()), random))
              .limit(random.nextInt(3))
              .toArray();
    };
  }

  @ParameterizedTest
  @MethodSource("types")
  void keysSortAsTheirValuesDoWhateverColumnFollows(DataType type) {
    Random random = new Random(type.toString().hashCode());
    ColumnVector[] values = new ColumnVector[VALUES];
    Arrays.setAll(values, i -> BoxedValues.repeat(type, value(type, random), 1));
    ValueOrder order = ValueOrder.of(type);
    for (ColumnVector left : values) {
      for (ColumnVector right : values) {
        int expected =
            left.isNull(0) || right.isNull(0)
                ? Boolean.compare(left.isNull(0), right.isNull(0))
                : Integer.signum(order.compare(left, 0, right, 0));
        KeyEncoder key = new KeyEncoder().append(type, left, 0);
        byte[] other = new KeyEncoder().append(type, right, 0).before();
        assertEquals(expected, Integer.signum(Arrays.compareUnsigned(key.before(), other)));
        assertEquals(expected < 0, Arrays.compareUnsigned(key.after(), other) < 0);
      }
    }
  }

  @Test
  void theBytesAreThoseOfTheFormat() {
    KeyEncoder key = new KeyEncoder().appendLong(5).appendLong(256).appendLong(-1).appendNull();
    key.append(
        DataType.VARBINARY, BoxedValues.repeat(DataType.VARBINARY, new byte[] {0, 97, -1}, 1), 0);
    assertEquals("25e201001ffffe010061fdff00", HexFormat.of().formatHex(key.before()));
  }
}
