package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** TIME WITH TIME ZONE; {@link ZonedTime} describes its values. */
final class ZonedTimeCodec implements TypeCodec {
  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    return datetimes.zonedTime(text).encode(type);
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return ZonedTime.decode(value).text();
  }

  @Override
  public byte[] fit(byte[] value, DataType type) {
    return ZonedTime.decode(value).encode(type);
  }

  @Override
  public @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    if (to.kind() == TypeKind.TIME) {
      return value ->
          DateTimes.roundToPrecision(ZonedTime.decode((byte[]) value).micros(), to.precision());
    }
    return switch (from.kind()) {
      case TIME -> value -> datetimes.zonedTime(DatetimeText.time((Long) value)).encode(to);
      case TIMESTAMP_TZ ->
          value -> ZonedTime.at(DateTimes.finite((Long) value), datetimes.zone()).encode(to);
      default -> null;
    };
  }

  @Override
  public byte @Nullable [] fromJava(Object value, DataType type) {
    return value instanceof OffsetTime time
        ? new ZonedTime(time.toLocalTime().toNanoOfDay() / 1000, time.getOffset()).encode(type)
        : null;
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    ZonedTime time = ZonedTime.decode(value);
    out.integer(time.micros(), 8).integer(-time.offsetSeconds(), 4);
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    long micros = in.integer(8);
    long west = in.integer(4);
    if (micros < 0
        || micros > DateTimes.MICROS_PER_DAY
        || Math.abs(west) > ZoneOffset.MAX.getTotalSeconds()) {
      throw BinaryInput.malformed(type, "has a time or an offset out of range");
    }
    return new ZonedTime(micros, ZoneOffset.ofTotalSeconds((int) -west)).text();
  }
}
