package io.phenixdb.arrow.format;

import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.BaseLargeVariableWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.DateMilliVector;
import org.apache.arrow.vector.Decimal256Vector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.DurationVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.FixedSizeBinaryVector;
import org.apache.arrow.vector.Float2Vector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.IntervalDayVector;
import org.apache.arrow.vector.IntervalMonthDayNanoVector;
import org.apache.arrow.vector.IntervalYearVector;
import org.apache.arrow.vector.LargeVarBinaryVector;
import org.apache.arrow.vector.LargeVarCharVector;
import org.apache.arrow.vector.PeriodDuration;
import org.apache.arrow.vector.SmallIntVector;
import org.apache.arrow.vector.TimeMicroVector;
import org.apache.arrow.vector.TimeMilliVector;
import org.apache.arrow.vector.TimeNanoVector;
import org.apache.arrow.vector.TimeSecVector;
import org.apache.arrow.vector.TimeStampVector;
import org.apache.arrow.vector.TinyIntVector;
import org.apache.arrow.vector.UInt8Vector;
import org.apache.arrow.vector.VarBinaryVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VariableWidthFieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.complex.FixedSizeListVector;
import org.apache.arrow.vector.complex.LargeListVector;
import org.apache.arrow.vector.complex.ListVector;
import org.apache.arrow.vector.complex.MapVector;
import org.apache.arrow.vector.dictionary.DictionaryProvider;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.DictionaryEncoding;
import org.jspecify.annotations.Nullable;

/** Reads the values of Arrow vectors in the Java forms that parameters have. Stateless. */
public final class ArrowValues {
  private ArrowValues() {}

  /** Some rows of a record batch; 0A000 for a type without a SQL type. */
  public static List<List<@Nullable Object>> rows(
      VectorSchemaRoot root, DictionaryProvider dictionaries, int from, int to) {
    List<List<@Nullable Object>> rows = new ArrayList<>(to - from);
    for (int row = from; row < to; row++) {
      List<@Nullable Object> values = new ArrayList<>(root.getFieldVectors().size());
      for (FieldVector vector : root.getFieldVectors()) {
        values.add(value(vector, row, dictionaries));
      }
      rows.add(values);
    }
    return rows;
  }

  private static @Nullable Object value(
      FieldVector vector, int row, DictionaryProvider dictionaries) {
    if (vector.isNull(row)) {
      return null;
    }
    DictionaryEncoding encoding = vector.getField().getDictionary();
    if (encoding != null) {
      FieldVector entries = dictionaries.lookup(encoding.getId()).getVector();
      long code = ((BaseIntVector) vector).getValueAsLong(row);
      return value(entries, (int) Objects.checkIndex(code, entries.getValueCount()), dictionaries);
    }
    // Arrow allocates the length that the offsets declare before it checks them.
    if (vector instanceof BaseVariableWidthVector strings) {
      Objects.checkFromToIndex(
          strings.getStartOffset(row),
          strings.getEndOffset(row),
          strings.getDataBuffer().capacity());
    } else if (vector instanceof BaseLargeVariableWidthVector strings) {
      ArrowBuf offsets = strings.getOffsetBuffer();
      Objects.checkFromToIndex(
          offsets.getLong(8L * row),
          offsets.getLong(8L * row + 8),
          strings.getDataBuffer().capacity());
    }
    return switch (vector) {
      case UInt8Vector numbers -> new BigDecimal(numbers.getObjectNoOverflow(row));
      case IntVector _, SmallIntVector _, TinyIntVector _ -> vector.getObject(row);
      case BaseIntVector numbers -> numbers.getValueAsLong(row);
      case Float2Vector numbers -> numbers.getValueAsFloat(row);
      case Float8Vector numbers -> ParameterTypes.number(numbers.get(row), vector.getField());
      case DurationVector spans ->
          Duration.of(DurationVector.get(spans.getDataBuffer(), row), unit(spans.getUnit()));
      case BitVector _,
          Float4Vector _,
          DecimalVector _,
          Decimal256Vector _,
          VarBinaryVector _,
          LargeVarBinaryVector _,
          FixedSizeBinaryVector _,
          IntervalDayVector _,
          IntervalYearVector _ ->
          vector.getObject(row);
      case VarCharVector _, LargeVarCharVector _ ->
          text(((VariableWidthFieldVector) vector).get(row));
      case DateDayVector days -> LocalDate.ofEpochDay(days.get(row));
      case DateMilliVector days -> days.getObject(row).toLocalDate();
      case TimeSecVector times -> LocalTime.ofSecondOfDay(times.get(row));
      case TimeMilliVector times -> LocalTime.ofNanoOfDay(times.get(row) * 1_000_000L);
      case TimeMicroVector times -> LocalTime.ofNanoOfDay(Math.multiplyExact(times.get(row), 1000));
      case TimeNanoVector times -> LocalTime.ofNanoOfDay(times.get(row));
      case TimeStampVector moments ->
          moment(moments.get(row), (ArrowType.Timestamp) vector.getField().getType());
      case IntervalMonthDayNanoVector intervals -> interval(intervals.getObject(row));
      case MapVector _ -> throw ArrowTypes.unsupported(vector.getField());
      case ListVector list ->
          elements(
              list.getDataVector(),
              list.getElementStartIndex(row),
              list.getElementEndIndex(row),
              dictionaries);
      case LargeListVector list ->
          elements(
              list.getDataVector(),
              list.getElementStartIndex(row),
              list.getElementEndIndex(row),
              dictionaries);
      case FixedSizeListVector list ->
          elements(
              list.getDataVector(),
              list.getElementStartIndex(row),
              list.getElementEndIndex(row),
              dictionaries);
      default -> throw ArrowTypes.unsupported(vector.getField());
    };
  }

  private static @Nullable Object[] elements(
      FieldVector all, long from, long to, DictionaryProvider dictionaries) {
    HeapLimits.requireFew(to - from, "elements of an array");
    @Nullable Object[] elements = new Object[(int) (to - from)];
    for (int i = 0; i < elements.length; i++) {
      elements[i] = value(all, Math.toIntExact(from + i), dictionaries);
    }
    return elements;
  }

  private static String text(byte[] bytes) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new DatabaseException(SqlState.PROTOCOL_VIOLATION, "a string is not valid UTF-8", e);
    }
  }

  private static ChronoUnit unit(TimeUnit unit) {
    return switch (unit) {
      case SECOND -> ChronoUnit.SECONDS;
      case MILLISECOND -> ChronoUnit.MILLIS;
      case MICROSECOND -> ChronoUnit.MICROS;
      case NANOSECOND -> ChronoUnit.NANOS;
    };
  }

  private static Object moment(long value, ArrowType.Timestamp type) {
    Instant instant = Instant.EPOCH.plus(value, unit(type.getUnit()));
    return type.getTimezone() == null
        ? LocalDateTime.ofInstant(instant, ZoneOffset.UTC)
        : instant.atOffset(ZoneOffset.UTC);
  }

  private static String interval(PeriodDuration value) {
    return String.format(
        Locale.ROOT,
        "%+d months %+d days %+d microseconds",
        value.getPeriod().toTotalMonths(),
        value.getPeriod().getDays(),
        value.getDuration().toNanos() / 1000);
  }
}
