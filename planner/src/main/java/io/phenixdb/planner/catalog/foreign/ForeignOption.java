package io.phenixdb.planner.catalog.foreign;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The options of foreign servers, user mappings, foreign tables and their columns. */
public enum ForeignOption {
  URL(Owner.SERVER),
  /** How many connections each user mapping may have open. */
  POOL_SIZE(Owner.SERVER),
  /** How many seconds a statement waits for a connection. */
  CONNECT_TIMEOUT(Owner.SERVER),
  /** How many rows are fetched at a time. */
  FETCH_SIZE(Owner.SERVER),
  /** Whether the source computes anything. */
  PUSHDOWN(Owner.SERVER),
  USER(Owner.USER_MAPPING),
  PASSWORD(Owner.USER_MAPPING),
  SCHEMA_NAME(Owner.TABLE),
  TABLE_NAME(Owner.TABLE),
  COLUMN_NAME(Owner.COLUMN),
  /** Whether the column is a part of what identifies a row. */
  KEY(Owner.COLUMN);

  private static final int MAX_NUMBER = 1_000_000;

  /** What has options. */
  public enum Owner {
    SERVER,
    USER_MAPPING,
    TABLE,
    COLUMN
  }

  private final Owner owner;

  ForeignOption(Owner owner) {
    this.owner = owner;
  }

  /** The options of a kind of object. */
  public static List<ForeignOption> of(Owner owner) {
    return Arrays.stream(values()).filter(option -> option.owner == owner).toList();
  }

  /** Its name in SQL. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** What a value must be, in words; null if this one is valid. */
  public @Nullable String objection(String value) {
    return switch (this) {
      case URL -> value.startsWith("jdbc:") ? null : "a JDBC URL, which begins with jdbc:";
      case POOL_SIZE, CONNECT_TIMEOUT, FETCH_SIZE ->
          isCount(value) ? null : "a number from 1 to " + MAX_NUMBER;
      case PUSHDOWN, KEY ->
          value.equals("true") || value.equals("false") ? null : "'true' or 'false'";
      case SCHEMA_NAME, TABLE_NAME, COLUMN_NAME -> value.isEmpty() ? "a name" : null;
      case USER, PASSWORD -> null;
    };
  }

  private static boolean isCount(String value) {
    try {
      int number = Integer.parseInt(value);
      return number >= 1 && number <= MAX_NUMBER;
    } catch (NumberFormatException e) {
      return false;
    }
  }

  /** Its value among some options as a number. */
  public int number(Map<String, String> options, int otherwise) {
    String value = options.get(text());
    return value == null ? otherwise : Integer.parseInt(value);
  }

  /** Its value among some options as a truth value. */
  public boolean isOn(Map<String, String> options, boolean otherwise) {
    String value = options.get(text());
    return value == null ? otherwise : Boolean.parseBoolean(value);
  }

  /** The name of a foreign table in its source, behind that of its schema if it names one. */
  public static List<String> sourceName(TableDefinition table) {
    Map<String, String> options = requireNonNull(table.foreign()).options();
    String schema = options.get(SCHEMA_NAME.text());
    String name = options.getOrDefault(TABLE_NAME.text(), table.name().name());
    return schema == null ? List.of(name) : List.of(schema, name);
  }

  /** The name of a column of a foreign table in its source. */
  public static String sourceName(TableDefinition table, ColumnDefinition column) {
    return requireNonNull(table.foreign())
        .optionsOf(column)
        .getOrDefault(COLUMN_NAME.text(), column.name());
  }
}
