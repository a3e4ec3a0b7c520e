package io.phenixdb.executor.file.parquet;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.hardwood.row.PqInterval;
import dev.hardwood.row.PqList;
import dev.hardwood.row.PqMap;
import dev.hardwood.row.PqStruct;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Values of Parquet files as Java objects that a {@code ValueConversion} takes: lists as arrays,
 * all that is nested otherwise as the text of a JSON value. Stateless.
 */
public final class ParquetValues {
  private static final JsonFactory JSON = new JsonFactory();

  private ParquetValues() {}

  /**
   * The value of a column.
   *
   * @param value as the library gives it
   * @param type that it is wanted for; a list is text for a JSON or character type
   */
  public static @Nullable Object of(SchemaNode node, @Nullable Object value, DataType type) {
    if (value == null) {
      return null;
    }
    boolean text = type.equals(DataType.JSON) || type.isCharacter();
    if (value instanceof PqList list && !text) {
      SchemaNode element = ((SchemaNode.GroupNode) node).getListElement();
      DataType component = type.component() == null ? DataType.VARBINARY : type.component();
      return list.values().stream().map(each -> of(element, each, component)).toArray();
    }
    return switch (value) {
      case PqInterval span -> text(span);
      case LocalDate date when Math.abs(date.toEpochDay()) == Infinity.DATE ->
          Infinity.text(date.getYear());
      case Instant instant when isInfinite(instant.getEpochSecond()) ->
          Infinity.text(instant.getEpochSecond());
      case LocalDateTime local when isInfinite(local.toEpochSecond(ZoneOffset.UTC)) ->
          Infinity.text(local.getYear());
      default -> node instanceof SchemaNode.GroupNode ? json(node, value) : number(node, value);
    };
  }

  /**
   * Parquet has no infinity. Writers use a number at the end of the range, as this database does.
   */
  private static boolean isInfinite(long epochSeconds) {
    return Math.abs(epochSeconds) >= Infinity.TIMESTAMP / DateTimes.MICROS_PER_SECOND;
  }

  /** An interval of months, days and time, which no type of ours holds together, as its text. */
  private static String text(PqInterval span) {
    Duration time = Duration.ofMillis(span.milliseconds());
    return String.format(
        Locale.ROOT,
        "%d months %d days %02d:%02d:%02d.%03d",
        span.months(),
        span.days(),
        time.toHours(),
        time.toMinutesPart(),
        time.toSecondsPart(),
        time.toMillisPart());
  }

  private static Object number(SchemaNode node, Object value) {
    if (!ParquetTypes.isUnsigned(node)) {
      return value;
    }
    return switch (value) {
      case Integer small -> Integer.toUnsignedLong(small);
      case Long large when large < 0 -> new BigDecimal(Long.toUnsignedString(large));
      default -> value;
    };
  }

  private static String json(SchemaNode node, Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      write(out, node, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // a StringWriter raises none
    }
    return text.toString();
  }

  private static void write(JsonGenerator out, SchemaNode node, @Nullable Object value)
      throws IOException {
    switch (value) {
      case null -> out.writeNull();
      case PqStruct struct -> {
        List<SchemaNode> fields = ((SchemaNode.GroupNode) node).children();
        out.writeStartObject();
        for (SchemaNode field : fields) {
          out.writeFieldName(field.name());
          write(out, field, struct.isNull(field.name()) ? null : struct.getValue(field.name()));
        }
        out.writeEndObject();
      }
      case PqList list -> {
        SchemaNode element = ((SchemaNode.GroupNode) node).getListElement();
        out.writeStartArray();
        for (Object each : list.values()) {
          write(out, element, each);
        }
        out.writeEndArray();
      }
      case PqMap map -> {
        SchemaNode element = ((SchemaNode.GroupNode) node).getMapValue();
        out.writeStartObject();
        for (PqMap.Entry entry : map.getEntries()) {
          out.writeFieldName(String.valueOf(entry.getKey()));
          write(out, element, entry.isValueNull() ? null : entry.getValue());
        }
        out.writeEndObject();
      }
      case PqInterval span -> out.writeString(text(span));
      default -> scalar(out, number(node, value));
    }
  }

  private static void scalar(JsonGenerator out, Object value) throws IOException {
    switch (value) {
      case Boolean truth -> out.writeBoolean(truth);
      case Integer number -> out.writeNumber(number);
      case Long number -> out.writeNumber(number);
      case Float number when Float.isFinite(number) -> out.writeNumber(number);
      case Double number when Double.isFinite(number) -> out.writeNumber(number);
      case BigDecimal number -> out.writeNumber(number);
      case byte[] bytes -> out.writeString("\\x" + HexFormat.of().formatHex(bytes));
      default -> out.writeString(value.toString());
    }
  }
}
