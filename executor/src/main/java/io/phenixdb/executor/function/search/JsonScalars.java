package io.phenixdb.executor.function.search;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The kinds of scalars that {@code json_to_tsvector} takes from a JSON value. */
record JsonScalars(boolean strings, boolean numbers, boolean booleans, boolean keys) {
  static final JsonScalars STRINGS = new JsonScalars(true, false, false, false);

  private static final JsonScalars ALL = new JsonScalars(true, true, true, true);
  private static final Set<String> NAMES = Set.of("string", "numeric", "boolean", "key", "all");

  /** The kinds that a JSON string or an array of strings names; 22023 for another value. */
  static JsonScalars named(String filter) {
    JsonText.validate(filter);
    List<String> names = ALL.in(filter.toLowerCase(Locale.ROOT));
    if (!NAMES.containsAll(names) || filter.contains("null") || filter.contains("{")) {
      throw Errors.invalidArgument(
          "the filter is a JSON array of \"string\", \"numeric\", \"boolean\", \"key\" and \"all\"");
    }
    return names.contains("all")
        ? ALL
        : new JsonScalars(
            names.contains("string"),
            names.contains("numeric"),
            names.contains("boolean"),
            names.contains("key"));
  }

  /** The texts of these scalars in valid JSON, in their order. */
  List<String> in(String json) {
    JsonText reader = new JsonText(json);
    List<String> texts = new ArrayList<>();
    for (int at = 0, end; at < json.length(); at = end) {
      char first = json.charAt(at);
      end = at + 1;
      if (first == '"') {
        end = reader.skipString(at);
        int next = reader.skipBlanks(end);
        boolean isKey = next < json.length() && json.charAt(next) == ':';
        if (isKey ? keys : strings) {
          texts.add(reader.string(at));
        }
      } else if (!isSeparator(first)) {
        while (end < json.length() && !isSeparator(json.charAt(end))) {
          end++;
        }
        boolean isBoolean = first == 't' || first == 'f';
        if (first != 'n' && (isBoolean ? booleans : numbers)) {
          texts.add(json.substring(at, end));
        }
      }
    }
    return texts;
  }

  private static boolean isSeparator(char c) {
    return c <= ' ' || c == ',' || c == ':' || c == '[' || c == ']' || c == '{' || c == '}';
  }
}
