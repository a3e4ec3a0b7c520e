package io.phenixdb.executor.file.parquet;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.hardwood.row.PqList;
import dev.hardwood.row.PqMap;
import dev.hardwood.row.PqStruct;
import dev.hardwood.row.PqVariant;
import dev.hardwood.row.PqVariantObject;
import io.phenixdb.storage.column.type.DataType;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Values of Parquet files as Java objects that a {@code ValueConversion} takes: lists as arrays,
 * all that is nested otherwise as the text of a JSON value. Stateless.
 */
final class ParquetValues {
  private static final JsonFactory JSON = new JsonFactory();

  private ParquetValues() {}

  /**
   * The value of a column.
   *
   * @param stored the library's raw value
   * @param type that it is wanted for; a list is text for a JSON or character type
   * @throws IOException if a VARIANT is nested too deeply for JSON
   */
  static @Nullable Object of(FieldShape shape, @Nullable Object stored, DataType type)
      throws IOException {
    if (stored == null || stored instanceof PqVariant variant && variant.isNull()) {
      return null;
    }
    if (shape instanceof FieldShape.Scalar scalar) {
      return scalar.decoder().decode(stored);
    }
    if (shape instanceof FieldShape.ListOf(FieldShape element)
        && !type.equals(DataType.JSON)
        && !type.isCharacter()) {
      List<?> list = elements(stored);
      DataType component = type.component() == null ? DataType.VARBINARY : type.component();
      @Nullable Object[] elements = new Object[list.size()];
      for (int i = 0; i < elements.length; i++) {
        elements[i] = of(element, list.get(i), component);
      }
      return elements;
    }
    return json(shape, stored);
  }

  private static List<?> elements(Object stored) {
    return stored instanceof PqMap keys
        ? keys.getEntries().stream().map(PqMap.Entry::getRawKey).toList()
        : ((PqList) stored).rawValues();
  }

  private static String json(FieldShape shape, Object stored) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      write(out, shape, stored);
    }
    return text.toString();
  }

  private static void write(JsonGenerator out, FieldShape shape, @Nullable Object stored)
      throws IOException {
    if (stored == null) {
      out.writeNull();
      return;
    }
    switch (shape) {
      case FieldShape.Scalar scalar -> writeScalar(out, scalar.decoder().decode(stored));
      case FieldShape.Variant _ -> writeVariant(out, (PqVariant) stored);
      case FieldShape.Struct struct -> {
        out.writeStartObject();
        for (int i = 0; i < struct.fields().size(); i++) {
          out.writeFieldName(struct.names().get(i));
          write(out, struct.fields().get(i), ((PqStruct) stored).getRawValue(i));
        }
        out.writeEndObject();
      }
      case FieldShape.ListOf list -> {
        out.writeStartArray();
        for (Object element : elements(stored)) {
          write(out, list.element(), element);
        }
        out.writeEndArray();
      }
      case FieldShape.MapOf map -> {
        out.writeStartObject();
        for (PqMap.Entry entry : ((PqMap) stored).getEntries()) {
          out.writeFieldName(key(map.key(), entry.getRawKey()));
          write(out, map.value(), entry.getRawValue());
        }
        out.writeEndObject();
      }
    }
  }

  /** A key of JSON is a string, so any other key is the text of its JSON value. */
  private static String key(FieldShape shape, @Nullable Object stored) throws IOException {
    if (stored == null) {
      throw new IllegalArgumentException("a map has a NULL key");
    }
    return shape instanceof FieldShape.Scalar scalar
        ? text(scalar.decoder().decode(stored))
        : json(shape, stored);
  }

  private static void writeVariant(JsonGenerator out, @Nullable PqVariant value)
      throws IOException {
    if (value == null) {
      out.writeNull();
      return;
    }
    switch (value.type()) {
      case NULL -> out.writeNull();
      case BOOLEAN_TRUE, BOOLEAN_FALSE -> out.writeBoolean(value.asBoolean());
      case INT8, INT16, INT32, INT64 -> out.writeNumber(value.asLong());
      case FLOAT -> writeScalar(out, value.asFloat());
      case DOUBLE -> writeScalar(out, value.asDouble());
      case DECIMAL4, DECIMAL8, DECIMAL16 -> writeScalar(out, value.asDecimal());
      case STRING -> out.writeString(value.asString());
      case BINARY -> writeScalar(out, value.asBinary());
      case UUID -> writeScalar(out, value.asUuid());
      case DATE -> writeScalar(out, value.asDate());
      case TIME_NTZ -> writeScalar(out, value.asTime());
      case TIMESTAMP, TIMESTAMP_NANOS -> writeScalar(out, value.asTimestamp());
      case TIMESTAMP_NTZ, TIMESTAMP_NTZ_NANOS -> writeScalar(out, value.asLocalTimestamp());
      case ARRAY -> {
        out.writeStartArray();
        for (PqVariant element : value.asArray()) {
          writeVariant(out, element);
        }
        out.writeEndArray();
      }
      case OBJECT -> {
        PqVariantObject object = value.asObject();
        out.writeStartObject();
        for (int i = 0; i < object.getFieldCount(); i++) {
          out.writeFieldName(object.getFieldName(i));
          writeVariant(out, object.getVariant(object.getFieldName(i)));
        }
        out.writeEndObject();
      }
    }
  }

  private static void writeScalar(JsonGenerator out, Object value) throws IOException {
    if (value instanceof Boolean truth) {
      out.writeBoolean(truth);
    } else if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
      out.writeNumber(text(value));
    } else {
      out.writeString(text(value));
    }
  }

  /** Only listed classes are converted, because the text of any other is not its value. */
  private static String text(Object value) {
    return switch (value) {
      case String _, Boolean _, Integer _, Long _, Float _, Double _ -> value.toString();
      case UUID _, LocalDate _, Instant _ -> value.toString();
      case BigDecimal number -> number.toPlainString();
      case LocalTime time -> DateTimeFormatter.ISO_LOCAL_TIME.format(time);
      case LocalDateTime local -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local);
      case byte[] bytes -> "\\x" + HexFormat.of().formatHex(bytes);
      default ->
          throw new IllegalArgumentException(
              "a value of " + value.getClass().getName() + " has no JSON form");
    };
  }
}
