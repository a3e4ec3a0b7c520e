package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.HstoreCodec;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Functions that build JSON. Numbers, booleans and arrays keep their kind, timestamps use ISO 8601,
 * and other values become strings.
 */
final class JsonBuilding {
  private static final Pattern BLANK = Pattern.compile(" ");
  private static final Pattern WHOLE_HOURS = Pattern.compile("([+-]\\d\\d)(?=$| BC$)");

  private JsonBuilding() {}

  static RowFunction json(Arguments args) {
    return (row, out) -> {
      if (args.isNull(0, row)) {
        out.appendNull();
      } else {
        StringBuilder text = new StringBuilder();
        value(text, args, 0, row);
        out.appendString(text.toString());
      }
    };
  }

  static void arrayOf(Arguments args, int row, ColumnBuilder out) {
    ArrayColumn values = (ArrayColumn) args.column(0);
    int position = args.position(0, row);
    boolean nulls = args.longAt(1, row) != 0;
    StringBuilder text = new StringBuilder("[");
    for (int i = values.offsets()[position]; i < values.offsets()[position + 1]; i++) {
      if (nulls || !values.elements().isNull(i)) {
        text.append(text.length() == 1 ? "" : ", ");
        value(text, values.elements(), i, args.context().zone());
      }
    }
    out.appendString(text.append(']').toString());
  }

  static void objectOf(Arguments args, int row, ColumnBuilder out) {
    ArrayColumn names = (ArrayColumn) args.column(0);
    ArrayColumn values = (ArrayColumn) args.column(1);
    int firstName = names.offsets()[args.position(0, row)];
    int firstValue = values.offsets()[args.position(1, row)];
    int count = names.offsets()[args.position(0, row) + 1] - firstName;
    boolean nulls = args.longAt(2, row) != 0;
    StringBuilder text = new StringBuilder("{");
    for (int i = 0; i < count; i++) {
      String name = name(names.elements(), firstName + i, args.context().zone());
      if (nulls || !values.elements().isNull(firstValue + i)) {
        text.append(text.length() == 1 ? "" : ", ");
        text.append(name).append(": ");
        value(text, values.elements(), firstValue + i, args.context().zone());
      }
    }
    out.appendString(text.append('}').toString());
  }

  /** The name of a member, in quotes. */
  private static String name(ColumnVector names, int position, ZoneId zone) {
    String name = ValueText.standard(names, position, zone);
    StringBuilder quoted = new StringBuilder();
    if (name == null) {
      throw Errors.invalidArgument("the name of a JSON member is NULL");
    } else if (Casts.isMoment(names.type())) {
      value(quoted, names, position, zone); // ISO 8601, as a value has it
    } else {
      JsonText.quote(quoted, name);
    }
    return quoted.toString();
  }

  static void object(Arguments args, int row, boolean nulls, ColumnBuilder out) {
    if (args.count() % 2 != 0) {
      throw Errors.invalidArgument(
          "JSON_BUILD_OBJECT takes names and values in turns, not " + args.count() + " arguments");
    }
    StringBuilder text = new StringBuilder("{");
    for (int i = 0; i < args.count(); i += 2) {
      if (args.type(i).kind() == TypeKind.ARRAY || args.type(i).kind() == TypeKind.JSON) {
        throw Errors.invalidArgument(
            "the name of a JSON member must be a scalar, not "
                + args.type(i)
                + "; jsonb_object takes arrays of names and values");
      }
      String name = name(args.column(i), args.position(i, row), args.context().zone());
      if (!nulls && args.isNull(i + 1, row)) {
        continue;
      }
      text.append(text.length() == 1 ? "" : ", ").append(name);
      text.append(": ");
      value(text, args, i + 1, row);
    }
    out.appendString(text.append('}').toString());
  }

  static void array(Arguments args, int row, boolean nulls, ColumnBuilder out) {
    StringBuilder text = new StringBuilder("[");
    for (int i = 0; i < args.count(); i++) {
      if (nulls || !args.isNull(i, row)) {
        text.append(text.length() == 1 ? "" : ", ");
        value(text, args, i, row);
      }
    }
    out.appendString(text.append(']').toString());
  }

  private static void value(StringBuilder out, Arguments args, int argument, int row) {
    value(out, args.column(argument), args.position(argument, row), args.context().zone());
  }

  static void value(StringBuilder out, ColumnVector column, int row, ZoneId zone) {
    if (column.isNull(row)) {
      out.append("null");
      return;
    }
    DataType type = column.type();
    switch (type.kind()) {
      case ARRAY -> {
        ArrayColumn arrays = (ArrayColumn) column;
        out.append('[');
        for (int i = arrays.offsets()[row]; i < arrays.offsets()[row + 1]; i++) {
          out.append(i == arrays.offsets()[row] ? "" : ", ");
          value(out, arrays.elements(), i, zone);
        }
        out.append(']');
      }
      case REAL, DOUBLE -> {
        double value = ((DoubleColumn) column).get(row);
        String text = Objects.requireNonNull(ValueText.standard(column, row, zone));
        if (Double.isFinite(value)) {
          out.append(text);
        } else {
          JsonText.quote(out, text);
        }
      }
      case BOOLEAN, TINYINT, SMALLINT, INTEGER, BIGINT, DECIMAL, JSON, VECTOR ->
          out.append(ValueText.standard(column, row, zone));
      case EXTENDED -> extended(out, type, ((BytesColumn) column).get(row), zone);
      case TIMESTAMP, TIMESTAMP_TZ ->
          JsonText.quote(
              out, timestamp(Objects.requireNonNull(ValueText.standard(column, row, zone))));
      default -> JsonText.quote(out, Objects.requireNonNull(ValueText.standard(column, row, zone)));
    }
  }

  private static void extended(StringBuilder out, DataType type, byte[] value, ZoneId zone) {
    if (type.row() != null) {
      JsonRecords.append(out, type, value, ",", zone);
    } else if (type.is(ExtendedKind.HSTORE)) {
      out.append(HstoreCodec.json(HstoreCodec.pairs(value)));
    } else if (type.isNumeric() && Numerics.decode(value) instanceof BigDecimal finite) {
      out.append(finite.toPlainString());
    } else {
      JsonText.quote(out, ValueText.of(type, value, TextOutput.postgres(zone)));
    }
  }

  /** The form of RFC 3339: a T before the time, and an offset with minutes. */
  private static String timestamp(String text) {
    return WHOLE_HOURS.matcher(BLANK.matcher(text).replaceFirst("T")).replaceFirst("$1:00");
  }

  /** Arguments: an array [, whether its elements stand on separate lines]. */
  static RowFunction ofArray(Arguments args) {
    return (row, out) -> {
      ArrayColumn values = args.arrays(0);
      int position = args.position(0, row);
      String separator = args.count() > 1 && args.longAt(1, row) != 0 ? ",\n " : ",";
      StringBuilder text = new StringBuilder("[");
      for (int i = values.offsets()[position]; i < values.offsets()[position + 1]; i++) {
        value(
            text.append(text.length() == 1 ? "" : separator),
            values.elements(),
            i,
            args.context().zone());
      }
      out.appendString(text.append(']').toString());
    };
  }
}
