package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.ArrayText;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.logical.type.ArrayShapes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code jsonb_object}: an object whose names and string values come from arrays. */
final class TextArrayObjects {
  private TextArrayObjects() {}

  static RowFunction of(Arguments args) {
    return (row, out) -> {
      List<@Nullable String> names = new ArrayList<>();
      List<@Nullable String> values = new ArrayList<>();
      if (args.count() == 2) {
        names.addAll(elements(args, 0, row, false));
        values.addAll(elements(args, 1, row, false));
      } else {
        for (String element : elements(args, 0, row, true)) {
          (names.size() == values.size() ? names : values).add(element);
        }
      }
      if (names.size() != values.size()) {
        throw misshapen();
      }
      object(names, values).appendTo(out);
    };
  }

  private static JsonSlice object(List<@Nullable String> names, List<@Nullable String> values) {
    Map<JsonSlice, JsonSlice> members = new LinkedHashMap<>();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      String value = values.get(i);
      if (name == null) {
        throw new DatabaseException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "the name of a JSON member is NULL");
      }
      members.put(JsonSlice.string(name), value == null ? JsonSlice.NULL : JsonSlice.string(value));
    }
    return JsonSlice.object(members);
  }

  /** The elements of an array or of its text; if {@code pairs}, it may have two columns. */
  private static List<@Nullable String> elements(
      Arguments args, int argument, int row, boolean pairs) {
    if (args.type(argument).component() instanceof DataType element
        && element.kind() == TypeKind.VARCHAR) {
      return args.strings(argument, row);
    }
    String text =
        Objects.requireNonNull(
            ValueText.standard(
                args.column(argument), args.position(argument, row), args.context().zone()));
    List<@Nullable String> outer = ArrayText.split(text, Parameters.TEXTS);
    if (ArrayShapes.depthOfText(text) == 1) {
      return outer;
    }
    List<@Nullable String> flat = new ArrayList<>();
    for (String pair : outer) {
      if (!pairs || pair == null || ArrayShapes.depthOfText(pair) != 1) {
        throw misshapen();
      }
      List<@Nullable String> both = ArrayText.split(pair, Parameters.TEXTS);
      if (both.size() != 2) {
        throw misshapen();
      }
      flat.addAll(both);
    }
    return flat;
  }

  private static DatabaseException misshapen() {
    return new DatabaseException(
        SqlState.ARRAY_ELEMENT_ERROR,
        "jsonb_object takes one array of names and values in turns or in pairs, or two arrays of equal length");
  }
}
