package io.phenixdb.documents;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A condition on the metadata of documents as SQL, with its parameters. The database applies it
 * inside the vector search. A document without the key fulfils no comparison but the negated ones.
 * A list fulfils a comparison if one of its elements does.
 */
public final class MetadataFilter {
  /** Comparisons, by their operators in JSON paths. */
  public enum Comparison {
    EQUAL("=="),
    LESS("<"),
    LESS_OR_EQUAL("<="),
    GREATER(">"),
    GREATER_OR_EQUAL(">=");

    private final String operator;

    Comparison(String operator) {
      this.operator = operator;
    }
  }

  private final String sql;
  private final List<Object> parameters;

  /** The AND or OR that joins the outermost operands of {@link #sql}; empty for one condition. */
  private final String connective;

  private MetadataFilter(String sql, List<Object> parameters) {
    this(sql, parameters, "");
  }

  private MetadataFilter(String sql, List<Object> parameters, String connective) {
    this.connective = connective;
    this.sql = sql;
    this.parameters = List.copyOf(parameters);
  }

  /**
   * Compares the value of a key as a number, a date or a text, according to the given value.
   *
   * @throws IllegalArgumentException for a value of a class that has no such meaning
   */
  public static MetadataFilter compare(String key, Comparison comparison, Object value) {
    return anyElement(key, comparison, List.of(FilterValue.of(value)));
  }

  /** Whether the value of a key is one of those given. */
  public static MetadataFilter in(String key, Collection<?> values) {
    Map<FilterValue.Kind, List<FilterValue>> kinds = new EnumMap<>(FilterValue.Kind.class);
    for (Object given : values) {
      FilterValue value = FilterValue.of(given);
      kinds.computeIfAbsent(value.kind(), kind -> new ArrayList<>()).add(value);
    }
    return kinds.values().stream()
        .map(list -> oneOf(key, list))
        .reduce(MetadataFilter::or)
        .orElseGet(() -> new MetadataFilter("FALSE", List.of()));
  }

  /** A JSON path tries each of the values, so a single text or number is looked up with IN. */
  private static MetadataFilter oneOf(String key, List<FilterValue> values) {
    MetadataFilter elements = anyElement(key, Comparison.EQUAL, values);
    FilterValue.Kind kind = values.get(0).kind();
    if (kind == FilterValue.Kind.DATETIME) {
      return elements;
    }
    List<Object> parameters = new ArrayList<>(elements.parameters);
    values.forEach(value -> parameters.add(value.parameter()));
    return new MetadataFilter(
        "CASE WHEN jsonb_typeof(metadata -> %s) = 'array' THEN %s ELSE JSON_VALUE(metadata, %s%s) IN (%s) END"
            .formatted(
                literal(key),
                elements.sql,
                literal(path(key)),
                kind == FilterValue.Kind.NUMBER ? " RETURNING NUMERIC" : "",
                String.join(", ", Collections.nCopies(values.size(), "?"))),
        parameters);
  }

  /** Whether the value, or an element of it, compares so with one of some values of one kind. */
  private static MetadataFilter anyElement(
      String key, Comparison comparison, List<FilterValue> values) {
    FilterValue.Kind kind = values.get(0).kind();
    String test =
        "$[*] ? (%s %s %s)"
            .formatted(kind.converted("@"), comparison.operator, kind.converted("$values[*]"));
    String variables =
        values.stream()
            .map(FilterValue::json)
            .collect(Collectors.joining(",", "{\"values\":[", "]}"));
    String value = "metadata -> " + literal(key);
    String given = "?";
    if (kind == FilterValue.Kind.DATETIME) {
      value = toMicroseconds(value);
      given = toMicroseconds(given);
    }
    return new MetadataFilter(
        "jsonb_path_exists_tz(CAST(%s AS JSONB), %s, CAST(%s AS JSONB), TRUE)"
            .formatted(value, literal(test), given),
        List.of(variables));
  }

  /** Java writes nanoseconds, which a JSON path does not take for part of a timestamp. */
  private static String toMicroseconds(String json) {
    return "regexp_replace(CAST(" + json + " AS VARCHAR), '([.][0-9]{6})[0-9]+', '\\1', 'g')";
  }

  /** Whether the text of a key contains another. */
  public static MetadataFilter contains(String key, String part) {
    return new MetadataFilter(
        "POSITION(? IN JSON_VALUE(metadata, " + literal(path(key)) + ")) > 0", List.of(part));
  }

  /** Whether a key has no value, or null. */
  public static MetadataFilter isNull(String key) {
    return new MetadataFilter(
        "COALESCE(jsonb_typeof(metadata -> " + literal(key) + "), 'null') = 'null'", List.of());
  }

  public MetadataFilter and(MetadataFilter other) {
    return joined(" AND ", other);
  }

  public MetadataFilter or(MetadataFilter other) {
    return joined(" OR ", other);
  }

  /** What this one does not hold for, documents without the key included. */
  public MetadataFilter not() {
    return new MetadataFilter("(" + sql + ") IS NOT TRUE", parameters);
  }

  private MetadataFilter joined(String word, MetadataFilter other) {
    List<Object> all = new ArrayList<>(parameters);
    all.addAll(other.parameters);
    return new MetadataFilter(operandOf(word) + word + other.operandOf(word), all, word);
  }

  /** A chain of one connective stays flat, because the database limits the depth of nesting. */
  private String operandOf(String word) {
    return connective.isEmpty() || connective.equals(word) ? sql : "(" + sql + ")";
  }

  String sql() {
    return sql;
  }

  List<Object> parameters() {
    return parameters;
  }

  private static String path(String key) {
    return "$." + FilterValue.quoted(key);
  }

  private static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  @Override
  public String toString() {
    return sql + " " + parameters;
  }
}
