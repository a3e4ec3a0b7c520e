package io.phenixdb.jdbc.value;

import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Date;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * A type as PostgreSQL's JDBC driver describes it.
 *
 * @param element the name in {@code pg_type}; for an array, that of its elements
 * @param category {@code pg_type.typtype}, such as {@code e} for an enumeration
 * @param modifier {@code pg_attribute.atttypmod}, or -1
 */
public record PgType(String element, char category, int modifier, boolean array) {
  /** What PostgreSQL adds to the modifiers of texts and numbers. */
  private static final int HEADER = 4;

  private static final Map<String, String> ALIASES =
      Map.ofEntries(
          Map.entry("smallint", "int2"),
          Map.entry("int", "int4"),
          Map.entry("integer", "int4"),
          Map.entry("bigint", "int8"),
          Map.entry("real", "float4"),
          Map.entry("float", "float8"),
          Map.entry("double precision", "float8"),
          Map.entry("decimal", "numeric"),
          Map.entry("boolean", "bool"),
          Map.entry("character varying", "varchar"),
          Map.entry("timestamp with time zone", "timestamptz"),
          Map.entry("timestamp_tz", "timestamptz"),
          Map.entry("tinyint", "int2"),
          Map.entry("long", "int8"),
          Map.entry("double", "float8"),
          Map.entry("string", "text"),
          Map.entry("varbinary", "bytea"),
          Map.entry("blob", "bytea"),
          Map.entry("interval year to month", "interval"),
          Map.entry("interval day to second", "interval"));

  /** The type of a name that a program gives. */
  public static PgType named(String name) {
    String folded = name.strip().toLowerCase(Locale.ROOT);
    return new PgType(ALIASES.getOrDefault(folded, folded), 'b', -1, false);
  }

  /** The built-in type whose values have a layout other than ARRAY. */
  static PgType of(ValueKind kind, int precision, int scale) {
    return switch (kind) {
      case NULL -> named("text");
      case CHAR, VARCHAR ->
          precision < 0
              ? named("text")
              : new PgType(
                  kind == ValueKind.CHAR ? "bpchar" : "varchar", 'b', precision + HEADER, false);
      case DECIMAL ->
          new PgType(
              "numeric", 'b', precision < 0 ? -1 : (precision << 16 | scale) + HEADER, false);
      default -> named(kind.typeName());
    };
  }

  public String name() {
    return array ? "_" + element : element;
  }

  /** The name for a column whose values come from a sequence. */
  public String serialName() {
    return switch (name()) {
      case "int2" -> "smallserial";
      case "int4" -> "serial";
      case "int8" -> "bigserial";
      default -> name();
    };
  }

  PgType elementType() {
    return new PgType(element, category, modifier, false);
  }

  PgType arrayType() {
    return new PgType(element, category, modifier, true);
  }

  /** The constant of {@link Types}. */
  public int jdbcType() {
    if (array) {
      return Types.ARRAY;
    }
    return switch (category) {
      case 'e' -> Types.VARCHAR;
      case 'c' -> Types.STRUCT;
      case 'd' -> Types.DISTINCT;
      default -> builtInJdbcType();
    };
  }

  private int builtInJdbcType() {
    return switch (element) {
      case "bool", "bit" -> Types.BIT;
      case "int2" -> Types.SMALLINT;
      case "int4" -> Types.INTEGER;
      case "int8", "oid" -> Types.BIGINT;
      case "float4" -> Types.REAL;
      case "float8", "money" -> Types.DOUBLE;
      case "xml" -> Types.SQLXML;
      case "numeric" -> Types.NUMERIC;
      case "bpchar", "char" -> Types.CHAR;
      case "varchar", "text", "name" -> Types.VARCHAR;
      case "bytea" -> Types.BINARY;
      case "refcursor" -> Types.REF_CURSOR;
      case "date" -> Types.DATE;
      case "time", "timetz" -> Types.TIME;
      case "timestamp", "timestamptz" -> Types.TIMESTAMP;
      default -> Types.OTHER;
    };
  }

  private Class<?> javaClass() {
    return switch (jdbcType()) {
      case Types.BIT -> Boolean.class;
      case Types.SMALLINT, Types.INTEGER -> Integer.class;
      case Types.BIGINT -> Long.class;
      case Types.REAL -> Float.class;
      case Types.DOUBLE -> Double.class;
      case Types.NUMERIC -> BigDecimal.class;
      case Types.CHAR, Types.VARCHAR -> String.class;
      case Types.BINARY -> byte[].class;
      case Types.DATE -> Date.class;
      case Types.TIME -> Time.class;
      case Types.TIMESTAMP -> Timestamp.class;
      case Types.ARRAY -> Array.class;
      case Types.SQLXML -> SQLXML.class;
      default -> element.equals("uuid") ? UUID.class : Object.class;
    };
  }

  /** The class of the values in an array. */
  Class<?> elementClass() {
    return switch (element) {
      case "int2" -> Short.class;
      case "json", "jsonb" -> String.class;
      default -> javaClass();
    };
  }

  /** What {@code getColumnClassName} gives. */
  String className() {
    return (javaClass() == Object.class ? PostgresObjects.classOf(element) : javaClass()).getName();
  }

  /** Whether the values, or the elements of an array, are numbers with a sign. */
  public boolean isSigned() {
    return !element.equals("oid") && Number.class.isAssignableFrom(elementType().javaClass());
  }

  /** Digits, characters or the dimension of a vector; the largest integer if there is no limit. */
  public int precision() {
    return switch (element) {
      case "int2" -> 5;
      case "int4", "oid" -> 10;
      case "int8" -> 19;
      case "float4" -> 8;
      case "float8" -> 17;
      case "numeric" -> modifier < 0 ? 0 : (modifier - HEADER) >> 16;
      case "vector", "halfvec" -> Math.max(0, modifier);
      default -> displaySize();
    };
  }

  /** Fractional digits. */
  public int scale() {
    return switch (element) {
      case "float4", "float8" -> precision();
      case "numeric" -> modifier < 0 ? 0 : (modifier - HEADER) & 0xffff;
      case "time", "timetz", "timestamp", "timestamptz", "interval" ->
          modifier < 0 ? 6 : modifier & 0xffff;
      default -> 0;
    };
  }

  int displaySize() {
    return switch (element) {
      case "bool", "char" -> 1;
      case "int2" -> 6;
      case "int4" -> 11;
      case "oid" -> 10;
      case "int8" -> 20;
      case "float4" -> 15;
      case "float8" -> 25;
      case "numeric" -> modifier < 0 ? 131_089 : precision() + (scale() == 0 ? 1 : 2);
      case "date" -> 13;
      case "time" -> 8 + fractionSize();
      case "timetz" -> 14 + fractionSize();
      case "timestamp" -> 22 + fractionSize();
      case "timestamptz" -> 28 + fractionSize();
      case "interval" -> 49;
      case "varchar", "bpchar" -> modifier < 0 ? Integer.MAX_VALUE : modifier - HEADER;
      case "bit", "varbit" -> modifier < 0 ? Integer.MAX_VALUE : modifier;
      default -> Integer.MAX_VALUE;
    };
  }

  private int fractionSize() {
    return scale() == 0 ? 0 : Math.max(2, scale()) + 1;
  }
}
