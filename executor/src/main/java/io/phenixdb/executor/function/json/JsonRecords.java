package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts between rows and JSON objects. Members and fields are matched by name. */
public final class JsonRecords {
  private JsonRecords() {}

  /** Arguments: a row [, whether its fields stand on separate lines]. */
  public static RowFunction toJson(Arguments args) {
    requireRow(args);
    return (row, out) -> {
      StringBuilder text = new StringBuilder();
      String separator = args.count() > 1 && args.longAt(1, row) != 0 ? ",\n " : ",";
      append(text, args.type(0), args.value(0, row), separator, args.context().zone());
      out.appendString(text.toString());
    };
  }

  private static void requireRow(Arguments args) {
    if (args.type(0).row() == null) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH, "the first argument must be a row, not " + args.type(0));
    }
  }

  /** Appends the object of a row, without blanks around its members and their elements. */
  static void append(
      StringBuilder out, DataType type, byte[] value, String separator, ZoneId zone) {
    List<RowType.Field> declared = Objects.requireNonNull(type.row()).fields();
    @Nullable Object[] fields = RowCodec.fields(value);
    out.append('{');
    for (int i = 0; i < fields.length; i++) {
      JsonText.quote(out.append(i == 0 ? "" : separator), declared.get(i).name());
      appendField(out.append(':'), declared.get(i).type(), fields[i], zone);
    }
    out.append('}');
  }

  private static void appendField(
      StringBuilder out, DataType type, @Nullable Object value, ZoneId zone) {
    if (value instanceof Object[] elements) {
      out.append('[');
      for (int i = 0; i < elements.length; i++) {
        appendField(
            out.append(i == 0 ? "" : ","),
            Objects.requireNonNull(type.component()),
            elements[i],
            zone);
      }
      out.append(']');
    } else {
      JsonBuilding.value(out, BoxedValues.repeat(type, value, 1), 0, zone);
    }
  }

  /** Arguments: a row, which may be NULL; an object. */
  public static RowFunction populate(Arguments args) {
    requireRow(args);
    return (row, out) ->
        BoxedValues.append(
            out,
            args.isNull(1, row)
                ? args.boxed(0, row)
                : populated(args, row, JsonItem.of(args, 1, row)));
  }

  /** Arguments: a row, which may be NULL; an array of objects. */
  public static RowFunction populateAll(Arguments args) {
    requireRow(args);
    return (row, out) -> {
      JsonItem array = args.isNull(1, row) ? JsonItem.of("[]") : JsonItem.of(args, 1, row);
      if (!array.isArray()) {
        throw Errors.invalidArgument("a set of rows is made of a JSON array");
      }
      array
          .elements()
          .forEach(object -> BoxedValues.append(out.elements(), populated(args, row, object)));
      out.endArray();
    };
  }

  private static byte[] populated(Arguments args, int row, JsonItem object) {
    return populated(args.type(0), args.boxed(0, row), object, args.context().datetimeInput());
  }

  private static byte[] populated(
      DataType type, @Nullable Object base, JsonItem object, DatetimeInput datetimes) {
    if (!object.isObject()) {
      throw Errors.invalidArgument(
          "a row is made of a JSON object, not of " + JsonAccess.typeOf(object.first()));
    }
    RowType row = Objects.requireNonNull(type.row());
    @Nullable Object[] fields =
        base == null ? new Object[row.fields().size()] : RowCodec.fields((byte[]) base);
    object.forEachMember((name, member) -> {
      int position = row.position(name);
      if (position >= 0) {
        fields[position] =
            value(row.fields().get(position).type(), fields[position], member, datetimes);
      }
    });
    return RowCodec.box(fields, type);
  }

  /** A string is read as the text of its type, unless that type is JSON. */
  private static @Nullable Object value(
      DataType type, @Nullable Object base, JsonItem item, DatetimeInput datetimes) {
    DataType component = type.component();
    if (item.first() == 'n') {
      return null;
    } else if (item.first() == '"' && type.kind() != TypeKind.JSON) {
      return CastText.parse(item.string(), type, datetimes);
    } else if (type.row() != null) {
      return populated(type, base, item, datetimes);
    } else if (component == null) {
      return CastText.parse(item.text(), type, datetimes);
    } else if (!item.isArray()) {
      throw Errors.badText(item.text(), type);
    }
    List<JsonItem> elements = item.elements();
    if (component.kind() != TypeKind.JSON) {
      List<Integer> shape = shape(item);
      if (shape == null) {
        throw new DatabaseException(
            SqlState.INVALID_TEXT_REPRESENTATION,
            "malformed JSON array: its elements differ in their dimensions");
      } else if (shape.contains(0)) {
        return new Object[0];
      }
    }
    return elements.stream().map(element -> value(component, null, element, datetimes)).toArray();
  }

  /** The lengths of a JSON array's dimensions, or null if its elements differ in theirs. */
  private static @Nullable List<Integer> shape(JsonItem item) {
    if (!item.isArray()) {
      return List.of();
    }
    List<JsonItem> elements = item.elements();
    List<Integer> first = elements.isEmpty() ? List.of() : shape(elements.getFirst());
    if (first == null
        || (!first.isEmpty()
            && elements.stream().skip(1).anyMatch(other -> !first.equals(shape(other))))) {
      return null;
    }
    List<Integer> lengths = new ArrayList<>(first);
    lengths.addFirst(elements.size());
    return lengths;
  }
}
