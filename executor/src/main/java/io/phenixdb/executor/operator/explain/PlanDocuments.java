package io.phenixdb.executor.operator.explain;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the tree of a {@link PostgresPlan} in the layouts of PostgreSQL's EXPLAIN. Stateless. */
public final class PlanDocuments {
  private static final String STEP = "  ";

  private PlanDocuments() {}

  /** An array with one object. */
  public static String json(Map<String, Object> query) {
    return json(List.of(query), "");
  }

  private static String json(Object value, String indent) {
    String inner = indent + STEP;
    return switch (value) {
      case Map<?, ?> members ->
          members.entrySet().stream()
              .map(each -> inner + json(each.getKey(), inner) + ": " + json(each.getValue(), inner))
              .collect(Collectors.joining(",\n", "{\n", "\n" + indent + "}"));
      case List<?> items when items.stream().allMatch(String.class::isInstance) ->
          items.stream().map(item -> json(item, inner)).collect(Collectors.joining(", ", "[", "]"));
      case List<?> items ->
          items.stream()
              .map(item -> inner + json(item, inner))
              .collect(Collectors.joining(",\n", "[\n", "\n" + indent + "]"));
      case String text -> PlanJson.quote(text);
      default -> value.toString();
    };
  }

  /** An element {@code explain} with one {@code Query}. */
  public static String xml(Map<String, Object> query) {
    return "<explain xmlns=\"http://www.postgresql.org/2009/explain\">\n"
        + element("Query", query, STEP)
        + "</explain>";
  }

  private static String element(String key, Object value, String indent) {
    String name = key.replace(' ', '-');
    String inner = indent + STEP;
    String content =
        switch (value) {
          case Map<?, ?> members ->
              members.entrySet().stream()
                  .map(each -> element((String) each.getKey(), each.getValue(), inner))
                  .collect(Collectors.joining("", "\n", indent));
          case List<?> items ->
              items.stream()
                  .map(item -> element(item instanceof Map ? "Plan" : "Item", item, inner))
                  .collect(Collectors.joining("", "\n", indent));
          default -> escaped(value.toString());
        };
    return indent + "<" + name + ">" + content + "</" + name + ">\n";
  }

  /** XML has no form for most control characters. */
  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replaceAll("[\\p{Cntrl}&&[^\\n\\t]]", "?");
  }

  /** A sequence with one mapping. */
  public static String yaml(Map<String, Object> query) {
    return yaml(List.of(query), "").strip();
  }

  /** What follows the colon of a key. */
  private static String yaml(Object value, String indent) {
    String inner = indent + STEP;
    return switch (value) {
      case Map<?, ?> members ->
          members.entrySet().stream()
              .map(each -> "\n" + indent + each.getKey() + ":" + yaml(each.getValue(), inner))
              .collect(Collectors.joining());
      case List<?> items ->
          items.stream()
              .map(item -> "\n" + indent + "- " + yaml(item, inner).stripLeading())
              .collect(Collectors.joining());
      default -> " " + json(value, indent);
    };
  }
}
