package io.phenixdb.jdbc.value;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Period;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** INTERVAL, whose values are returned as the class that their {@link IntervalForm} names. */
final class MixedIntervalAccessor extends ColumnAccessor {
  private static final int TEXT_OFFSET = 1 + Long.BYTES;

  MixedIntervalAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
  }

  private IntervalForm form() {
    return IntervalForm.values()[source.bytes()[0]];
  }

  private long amount() {
    return ByteBuffer.wrap(source.bytes()).getLong(1);
  }

  @Override
  Object readObject() {
    return switch (form()) {
      case MONTHS -> Period.ofMonths((int) amount()).normalized();
      case MICROS -> Duration.of(amount(), ChronoUnit.MICROS);
      case TEXT -> readText();
    };
  }

  @Override
  String readText() {
    byte[] value = source.bytes();
    return new String(value, TEXT_OFFSET, value.length - TEXT_OFFSET, StandardCharsets.UTF_8);
  }

  @Override
  long readLong() throws SQLException {
    return form() == IntervalForm.TEXT ? super.readLong() : amount();
  }
}
