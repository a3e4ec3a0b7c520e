package io.phenixdb.executor.function.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * IS JSON, and MySQL's functions of whole JSON texts. Those give NULL for a text that is no JSON.
 */
public final class JsonDocuments {
  private static final JsonFactory FACTORY = new JsonFactory();

  private JsonDocuments() {}

  private static @Nullable Object ofDocument(
      Arguments args, int row, Function<JsonItem, @Nullable Object> function) {
    String text = args.string(0, row);
    try {
      JsonText.validate(text);
    } catch (DatabaseException noJson) {
      return null;
    }
    return function.apply(JsonItem.of(text));
  }

  /** Arguments: text, one of VALUE, OBJECT, ARRAY and SCALAR. */
  public static boolean isJson(Arguments args, int row) {
    Object kind =
        ofDocument(
            args, row, item -> item.isObject() ? "OBJECT" : item.isArray() ? "ARRAY" : "SCALAR");
    return kind != null
        && (args.string(1, row).equals("VALUE") || args.string(1, row).equals(kind));
  }

  /** JSON_DEPTH. */
  public static @Nullable Object depth(Arguments args, int row) {
    return ofDocument(args, row, item -> item.first() == 'n' ? null : depth(item));
  }

  private static int depth(JsonItem item) {
    return 1 + item.children().stream().mapToInt(JsonDocuments::depth).max().orElse(0);
  }

  /** JSON_LENGTH. */
  public static @Nullable Object length(Arguments args, int row) {
    return ofDocument(
        args,
        row,
        document -> {
          List<JsonItem> items =
              args.count() == 1 ? List.of(document) : at(args, document.text(), 1, row);
          if (items.size() != 1) {
            return items.isEmpty() ? null : items.size();
          }
          JsonItem item = items.getFirst();
          return item.isArray() || item.isObject() ? item.children().size() : 1;
        });
  }

  private static List<JsonItem> at(Arguments args, String document, int path, int row) {
    return JsonClauses.items(args, document, args.prepared(path, row, PathParser::parse));
  }

  /** JSON_TYPE. */
  public static Object type(Arguments args, int row) {
    return Objects.requireNonNullElse(ofDocument(args, row, JsonDocuments::type), "NULL");
  }

  private static String type(JsonItem item) {
    String type = JsonAccess.typeOf(item.first()).toUpperCase(Locale.ROOT);
    if (!type.equals("NUMBER")) {
      return type;
    } else if (item.text().chars().anyMatch(c -> ".eE".indexOf(c) >= 0)) {
      return "DOUBLE";
    }
    return new BigInteger(item.text()).bitLength() < Integer.SIZE ? "INTEGER" : "LONG";
  }

  /** JSON_STORAGE_SIZE: the bytes of the text without white space. */
  public static @Nullable Object storageSize(Arguments args, int row) {
    return ofDocument(
        args, row, item -> compact(item.text()).getBytes(StandardCharsets.UTF_8).length);
  }

  /** JSON_PRETTY. */
  public static @Nullable Object indented(Arguments args, int row) {
    return ofDocument(args, row, item -> rewritten(item.text(), true));
  }

  /** JSON_REMOVE. */
  public static @Nullable Object without(Arguments args, int row) {
    return ofDocument(
        args,
        row,
        document -> {
          String text = compact(document.text());
          for (int path = 1; path < args.count(); path++) {
            Set<Integer> removed =
                at(args, text, path, row).stream().map(JsonItem::start).collect(Collectors.toSet());
            text = without(JsonItem.of(text), removed);
          }
          return text;
        });
  }

  /** The text of a value without the values that start at some positions. */
  private static String without(JsonItem item, Set<Integer> removed) {
    if (item.isArray()) {
      return item.elements().stream()
          .filter(element -> !removed.contains(element.start()))
          .map(element -> without(element, removed))
          .collect(Collectors.joining(",", "[", "]"));
    } else if (!item.isObject()) {
      return item.text();
    }
    StringBuilder out = new StringBuilder("{");
    item.forEachMember((name, value) -> {
      if (!removed.contains(value.start())) {
        JsonText.quote(out.append(out.length() == 1 ? "" : ","), name);
        out.append(':').append(without(value, removed));
      }
    });
    return out.append('}').toString();
  }

  /** A JSON text without white space. */
  static String compact(String json) {
    return rewritten(json, false);
  }

  private static String rewritten(String json, boolean indented) {
    StringWriter text = new StringWriter();
    try (JsonParser in = FACTORY.createParser(json);
        JsonGenerator out = FACTORY.createGenerator(text)) {
      if (indented) {
        out.useDefaultPrettyPrinter();
      }
      while (in.nextToken() != null) {
        if (in.currentToken().isNumeric()) {
          out.writeNumber(in.getText());
        } else {
          out.copyCurrentEvent(in);
        }
      }
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED, "the JSON value is too large: " + e.getMessage(), e);
    }
    return text.toString();
  }
}
