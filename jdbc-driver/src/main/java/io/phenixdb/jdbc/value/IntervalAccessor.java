package io.phenixdb.jdbc.value;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Period;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Intervals, whose values are returned as the class that their {@link IntervalForm} names. */
final class IntervalAccessor extends ColumnAccessor {
  private static final long MICROS_A_SECOND = 1_000_000L;
  private static final long MICROS_A_DAY = 86_400 * MICROS_A_SECOND;
  private static final int TEXT_OFFSET = 1 + Long.BYTES;
  private static final IntervalForm[] FORMS = IntervalForm.values();
  private static final String[] UNITS = {" year", " mon", " day"};

  /** A value, with its text if the server has written one. */
  private record Fields(
      IntervalForm form, long months, long days, long micros, @Nullable String text) {
    /** A value of only months or only microseconds. */
    static Fields of(IntervalForm form, long amount, @Nullable String text) {
      return form == IntervalForm.MICROS
          ? new Fields(form, 0, amount / MICROS_A_DAY, amount % MICROS_A_DAY, text)
          : new Fields(form, amount, 0, 0, text);
    }

    long amount() {
      return form == IntervalForm.MICROS ? days * MICROS_A_DAY + micros : months;
    }
  }

  IntervalAccessor(ColumnType type, ColumnSource source, @Nullable RowCursor cursor) {
    super(type, source, cursor);
  }

  private Fields fields() {
    if (type.kind() != ValueKind.INTERVAL) {
      return Fields.of(
          type.kind() == ValueKind.INTERVAL_MONTH ? IntervalForm.MONTHS : IntervalForm.MICROS,
          source.longValue(),
          null);
    }
    byte[] value = source.bytes();
    ByteBuffer in = ByteBuffer.wrap(value);
    int form = in.get();
    return form >= IntervalForm.FIELDS
        ? new Fields(
            FORMS[form - IntervalForm.FIELDS], in.getInt(), in.getInt(), in.getLong(), null)
        : Fields.of(
            FORMS[form],
            in.getLong(),
            new String(value, TEXT_OFFSET, value.length - TEXT_OFFSET, StandardCharsets.UTF_8));
  }

  @Override
  Object readObject() {
    Fields fields = fields();
    return switch (fields.form()) {
      case MONTHS -> Period.ofMonths((int) fields.amount()).normalized();
      case MICROS -> Duration.of(fields.amount(), ChronoUnit.MICROS);
      case TEXT -> readText();
    };
  }

  @Override
  Object readAsPgjdbc() throws SQLException {
    return readPgObject();
  }

  /** A text such as {@code 1 year -2 days +03:00:00}: a plus sign follows a negative field. */
  @Override
  String readText() {
    Fields fields = fields();
    if (fields.text() != null) {
      return fields.text();
    }
    StringJoiner text = new StringJoiner(" ");
    long[] counts = {fields.months() / 12, fields.months() % 12, fields.days()};
    String plus = "";
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] != 0) {
        text.add((counts[i] > 0 ? plus : "") + counts[i] + UNITS[i] + (counts[i] == 1 ? "" : "s"));
        plus = counts[i] < 0 ? "+" : "";
      }
    }
    long micros = fields.micros();
    if (micros != 0 || text.length() == 0) {
      long seconds = Math.abs(micros / MICROS_A_SECOND);
      text.add(
          (micros < 0 ? "-" : plus)
              + String.format(
                  Locale.ROOT, "%02d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60)
              + TemporalAccessor.fraction((int) Math.abs(micros % MICROS_A_SECOND)));
    }
    return text.toString();
  }

  @Override
  long readLong() throws SQLException {
    Fields fields = fields();
    return fields.form() == IntervalForm.TEXT ? super.readLong() : fields.amount();
  }
}
