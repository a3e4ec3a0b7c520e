package io.phenixdb.documents;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A condition on the metadata of documents as SQL, with its parameters. The database applies it
 * inside the vector search. A document without the key fulfils no comparison but the negated ones.
 */
public final class MetadataFilter {
  /** Comparisons, by their SQL operators. */
  public enum Comparison {
    EQUAL("="),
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

  /** Compares the value of a key: with a number as a number, with anything else as text. */
  public static MetadataFilter compare(String key, Comparison comparison, Object value) {
    return new MetadataFilter(
        value(key, value) + " " + comparison.operator + " ?", List.of(bound(value)));
  }

  /** Whether the value of a key is one of those given. */
  public static MetadataFilter in(String key, Collection<?> values) {
    // Texts, whole numbers and fractions each read the key as a type of their own.
    Map<String, List<Object>> lists = new LinkedHashMap<>();
    for (Object value : values) {
      lists.computeIfAbsent(value(key, value), read -> new ArrayList<>()).add(bound(value));
    }
    return lists.entrySet().stream()
        .map(list -> oneOf(list.getKey(), list.getValue()))
        .reduce(MetadataFilter::or)
        .orElseGet(() -> new MetadataFilter("FALSE", List.of()));
  }

  private static MetadataFilter oneOf(String expression, List<Object> values) {
    String marks = String.join(", ", Collections.nCopies(values.size(), "?"));
    return new MetadataFilter(expression + " IN (" + marks + ")", values);
  }

  /** Whether the text of a key contains another. */
  public static MetadataFilter contains(String key, String part) {
    return new MetadataFilter("POSITION(? IN " + text(key) + ") > 0", List.of(part));
  }

  /** Whether a key has no value, or null. */
  public static MetadataFilter isNull(String key) {
    return new MetadataFilter(text(key) + " IS NULL", List.of());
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

  private static Object bound(Object value) {
    if (isWhole(value)) {
      return new BigDecimal(value.toString());
    }
    // By its text, as the metadata has it: the float 0.1 is no double 0.1.
    return value instanceof Number ? Double.valueOf(value.toString()) : value.toString();
  }

  /** Whole numbers are compared exactly: a double does not hold every long. */
  private static String value(String key, Object value) {
    if (!(value instanceof Number)) {
      return text(key);
    }
    String type = isWhole(value) ? "DECIMAL(38, 9)" : "DOUBLE";
    return "JSON_VALUE(metadata, " + path(key) + " RETURNING " + type + ")";
  }

  private static boolean isWhole(Object value) {
    return value instanceof Long || value instanceof Integer || value instanceof Short;
  }

  private static String text(String key) {
    return "JSON_VALUE(metadata, " + path(key) + ")";
  }

  /** The path of a key as an SQL literal: quoted for JSON, then for SQL. */
  private static String path(String key) {
    String quoted = key.replace("\\", "\\\\").replace("\"", "\\\"").replace("'", "''");
    return "'$.\"" + quoted + "\"'";
  }

  @Override
  public String toString() {
    return sql + " " + parameters;
  }
}
