package io.phenixdb.executor.function.json;

import io.phenixdb.executor.value.codec.JsonText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Whether a JSON value holds another, as PostgreSQL's {@code @>} defines it: an object holds the
 * members of another, an array each element of another in any order and number (or a single
 * scalar), scalars hold what equals them.
 */
final class JsonContainment {
  private JsonContainment() {}

  static boolean contains(String left, String right) {
    JsonText outer = new JsonText(left.strip());
    JsonText inner = new JsonText(right.strip());
    boolean element = outer.at(0) == '[' && inner.at(0) != '[' && inner.at(0) != '{';
    return element
        ? anyContains(values(outer), inner.text())
        : containsValue(outer.text(), inner.text());
  }

  private static boolean containsValue(String left, String right) {
    JsonText outer = new JsonText(left);
    JsonText inner = new JsonText(right);
    char kind = inner.at(0);
    if (kind == '{' && outer.at(0) == '{') {
      Map<String, String> members = JsonEditing.members(outer);
      return JsonEditing.members(inner).entrySet().stream()
          .allMatch(member -> {
            String value = members.get(member.getKey());
            return value != null && containsValue(value, member.getValue());
          });
    }
    if (kind == '[' && outer.at(0) == '[') {
      List<String> values = values(outer);
      return values(inner).stream().allMatch(value -> anyContains(values, value));
    }
    return kind != '{' && kind != '[' && equalScalars(outer, inner);
  }

  private static boolean anyContains(List<String> values, String wanted) {
    return values.stream().anyMatch(value -> containsValue(value, wanted));
  }

  private static boolean equalScalars(JsonText left, JsonText right) {
    String type = JsonAccess.typeOf(right);
    if (!type.equals(JsonAccess.typeOf(left))) {
      return false;
    }
    return switch (type) {
      case "string" -> left.string(0).equals(right.string(0));
      case "number" -> new BigDecimal(left.text()).compareTo(new BigDecimal(right.text())) == 0;
      default -> left.text().equals(right.text());
    };
  }

  static List<String> values(JsonText reader) {
    List<String> values = new ArrayList<>();
    for (int start : JsonPath.elements(reader, 0)) {
      values.add(reader.text().substring(start, reader.skipValue(start)));
    }
    return values;
  }
}
