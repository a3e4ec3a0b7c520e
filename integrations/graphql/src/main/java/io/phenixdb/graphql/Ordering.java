package io.phenixdb.graphql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.graphql.Table.Column;
import io.phenixdb.storage.column.type.DataType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The order of a list, which ends with the primary key, and its keyset cursors. Immutable. */
record Ordering(List<Key> keys) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** NULL sorts as the largest value. */
  record Key(Column column, boolean descending) {
    String sql() {
      return "t." + column.sql();
    }
  }

  static Ordering of(Table table, @Nullable Object orderBy) {
    List<Key> keys = new ArrayList<>();
    for (Object item : Selection.items(orderBy)) {
      Map<?, ?> one = (Map<?, ?>) item;
      if (one.size() != 1) {
        throw Selection.invalid(
            "each item of orderBy names one column, as in [{a: ASC}, {b: DESC}]");
      }
      one.forEach(
          (name, direction) -> keys.add(new Key(table.column(name), "DESC".equals(direction))));
    }
    for (Column column : table.key()) {
      if (keys.stream().noneMatch(key -> key.column().equals(column))) {
        keys.add(new Key(column, false));
      }
    }
    return new Ordering(keys);
  }

  /** The ORDER BY clause, which may be empty. */
  String clause() {
    return keys.isEmpty()
        ? ""
        : keys.stream()
            .map(key -> key.sql() + (key.descending() ? " DESC NULLS FIRST" : " ASC NULLS LAST"))
            .collect(Collectors.joining(", ", " ORDER BY ", ""));
  }

  String cursor(Function<Column, @Nullable String> row) {
    List<@Nullable String> parts = new ArrayList<>();
    parts.add(signature());
    keys.forEach(key -> parts.add(row.apply(key.column())));
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(MAPPER.valueToTree(parts).toString().getBytes(StandardCharsets.UTF_8));
  }

  private String signature() {
    return Integer.toHexString(clause().hashCode());
  }

  /** Adds a condition, after AND, for the rows that follow a cursor. */
  void after(Sql sql, String cursor) {
    JsonNode parts = decode(cursor);
    Key first = keys.getFirst();
    if (keys.size() > 1 && !first.column().nullable()) {
      // This range lets an index skip the earlier pages.
      sql.add(" AND " + first.sql() + (first.descending() ? " <= " : " >= "))
          .value(parts.get(1).textValue(), DataType.VARCHAR);
    }
    sql.add(" AND ");
    for (int i = 0; i < keys.size(); i++) {
      Key key = keys.get(i);
      String value = parts.get(i + 1).textValue();
      sql.add("(");
      follows(sql, key, value);
      if (i + 1 < keys.size() && value == null) {
        sql.add(" OR " + key.sql() + " IS NULL AND ");
      } else if (i + 1 < keys.size()) {
        sql.add(" OR " + key.sql() + " = ").value(value, DataType.VARCHAR).add(" AND ");
      }
    }
    sql.add(")".repeat(keys.size()));
  }

  private static void follows(Sql sql, Key key, @Nullable String value) {
    if (value == null) {
      sql.add(key.descending() ? key.sql() + " IS NOT NULL" : "FALSE");
    } else {
      sql.add(key.sql() + (key.descending() ? " < " : " > "))
          .value(value, DataType.VARCHAR)
          .add(!key.descending() && key.column().nullable() ? " OR " + key.sql() + " IS NULL" : "");
    }
  }

  private JsonNode decode(String cursor) {
    JsonNode parts;
    try {
      parts = MAPPER.readTree(Base64.getUrlDecoder().decode(cursor));
    } catch (IOException | IllegalArgumentException e) {
      parts = MAPPER.missingNode();
    }
    if (parts.size() != keys.size() + 1 || !parts.path(0).asText().equals(signature())) {
      throw Selection.invalid("\"after\" must be a _cursor of a list with the same order");
    }
    return parts;
  }
}
