package io.phenixdb.executor.operator.summary;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.phenixdb.executor.value.codec.CanonicalJson;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Objects;

/**
 * The XXH3 hashes by which distinct values are counted. Stored sketches hold them, so they never
 * change, and a value keeps its hash when its column gets a wider type. Stateless.
 */
public final class ValueHash {
  private static final Hasher64 XXH3 = Hashing.xxh3_64();

  private ValueHash() {}

  /** The hash of a row that is not NULL. */
  public static long of(ColumnVector column, int row) {
    TypeKind kind = column.type().kind();
    if (kind == TypeKind.DECIMAL || column.type().is(ExtendedKind.NUMERIC)) {
      Number number = NumericCodec.get(column, row);
      return number instanceof BigDecimal finite
          ? of(finite.stripTrailingZeros())
          : of(number.doubleValue());
    }
    return switch (column) {
      case LongColumn longs when kind != TypeKind.ENUM -> XXH3.hashLongToLong(longs.get(row));
      case DoubleColumn doubles -> of(doubles.get(row));
      case BytesColumn json when kind == TypeKind.JSON -> of(CanonicalJson.of(json.string(row)));
      case BytesColumn bytes -> of(bytes, row);
      default -> of(Objects.requireNonNull(ValueText.standard(column, row, ZoneOffset.UTC)));
    };
  }

  /** The hash of several values, from that of the first ones and that of the next. */
  public static long both(long first, long next) {
    return XXH3.hashLongLongToLong(first, next);
  }

  private static long of(BigDecimal number) {
    return number.scale() <= 0 && number.toBigInteger().bitLength() < Long.SIZE
        ? XXH3.hashLongToLong(number.longValue())
        : of(number.toPlainString());
  }

  private static long of(double number) {
    return number == Math.rint(number) && Math.abs(number) < 0x1p63
        ? XXH3.hashLongToLong((long) number)
        : XXH3.hashLongToLong(Double.doubleToLongBits(number));
  }

  private static long of(BytesColumn column, int row) {
    int start = column.start(row);
    int length = column.keyEnd(row) - start;
    boolean padded = column.type().kind() == TypeKind.CHAR;
    while (padded && length > 0 && column.bytes()[start + length - 1] == ' ') {
      length--;
    }
    return XXH3.hashBytesToLong(column.bytes(), start, length);
  }

  private static long of(String text) {
    return XXH3.hashBytesToLong(text.getBytes(StandardCharsets.UTF_8));
  }
}
