package io.phenixdb.torture.schema;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A type of the campaign.
 *
 * @param values as a cast to text writes them; the last one is never stored, so a check can ban it
 * @param wider a type that holds the same values with the same texts, or null
 */
record ColumnType(String sql, Family family, List<String> values, @Nullable String wider) {

  /** What can be done with the values of a type. */
  enum Family {
    /** They are compared and indexed. */
    SCALAR,
    /** The same, but their precision decides how expressions over them round. */
    ROUNDED,
    /** Labels of the enumeration; the values are their positions. */
    LABEL,
    /** Arrays of labels; the values are positions with commas between them. */
    LABELS,
    /** They are only stored. */
    OPAQUE
  }

  /** Stands for the current name of the enumeration in {@link #sql}. */
  static final String ENUMERATION = "@enumeration";

  static final ColumnType TEXT = scalar("TEXT", null, "", "it's", "a\tb\\.\nü", "banned");

  static final List<ColumnType> ALL =
      List.of(
          TEXT,
          scalar("BOOLEAN", null, "true", "false"),
          scalar("TINYINT", "SMALLINT", "-128", "7", "127"),
          scalar("SMALLINT", "INTEGER", "-32768", "0", "9"),
          scalar("INTEGER", "BIGINT", "2147483647", "-1", "9"),
          scalar("BIGINT", null, "-9223372036854775807", "5", "9"),
          new ColumnType("REAL", Family.ROUNDED, List.of("1.5", "-0.25", "9"), "DOUBLE"),
          scalar("DOUBLE", null, "0.1", "1e+300", "9"),
          new ColumnType(
              "DECIMAL(6, 2)",
              Family.ROUNDED,
              List.of("-9999.99", "0.50", "9.00"),
              "DECIMAL(12, 2)"),
          scalar("DECIMAL(30, 4)", null, "12345678901234567890123456.7890", "-0.0001", "9.0000"),
          scalar("VARCHAR(4)", "VARCHAR(40)", "abcd", "NULL", "no"),
          scalar("CHAR(2)", null, "ab", "ü'", "no"),
          new ColumnType("VARBINARY", Family.OPAQUE, List.of("\\x00ff0a", "\\x", "\\x09"), null),
          scalar("DATE", null, "0001-01-01", "2026-02-28", "1999-09-09"),
          scalar("TIME", null, "23:59:59.999999", "00:00:00", "09:09:09"),
          scalar(
              "TIMESTAMP",
              null,
              "1969-12-31 23:59:59.000001",
              "2026-03-29 02:30:00",
              "1999-09-09 00:00:00"),
          new ColumnType(
              "TIMESTAMPTZ",
              Family.OPAQUE,
              List.of(
                  "2026-10-25 00:30:00+00",
                  "1970-01-01 00:00:00.000001+00",
                  "1999-09-09 00:00:00+00"),
              null),
          new ColumnType(
              "INTERVAL DAY TO SECOND",
              Family.OPAQUE,
              List.of("1 day 02:03:04", "-3 days -00:00:01", "9 days"),
              null),
          new ColumnType(
              "INTERVAL YEAR TO MONTH",
              Family.OPAQUE,
              List.of("1 year 2 mons", "-3 mons", "9 years"),
              null),
          scalar(
              "UUID",
              null,
              "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11",
              "00000000-0000-0000-0000-000000000000",
              "99999999-9999-9999-9999-999999999999"),
          opaque("JSON", "{\"b\":  1, \"a\": \"\\n\"}", "null"),
          opaque("JSONB", "[1, \"x\"]", "true"),
          opaque("VECTOR(2)", "[0.1,-2]", "[0,1]"),
          opaque("VECTOR(2, FLOAT16)", "[0.5,-2]", "[0,1]"),
          opaque("INTEGER ARRAY", "{1,NULL}", "{}"),
          opaque("TEXT ARRAY", "{a,\"b,c\",NULL}", "{\"\"}"),
          opaque("DATE ARRAY", "{2026-01-01}", "{}"),
          scalar("positive", null, "1", "2", "9"),
          new ColumnType(ENUMERATION, Family.LABEL, List.of("0", "1", "2"), null),
          new ColumnType("staged", Family.LABEL, List.of("1", "0", "2"), null),
          new ColumnType(ENUMERATION + " ARRAY", Family.LABELS, List.of("1,0", "0", "2"), null));

  private static ColumnType scalar(String sql, @Nullable String wider, String... values) {
    return new ColumnType(sql, Family.SCALAR, List.of(values), wider);
  }

  private static ColumnType opaque(String sql, String first, String second) {
    return new ColumnType(sql, Family.OPAQUE, List.of(first, second, second), null);
  }

  boolean isComparable() {
    return family != Family.OPAQUE && family != Family.LABELS;
  }

  boolean isDomain() {
    return sql.equals("positive") || sql.equals("staged");
  }

  String anyValue(Random random) {
    return values.get(random.nextInt(values.size() - 1));
  }

  String banned() {
    return values.getLast();
  }

  ColumnType widened() {
    return new ColumnType(Objects.requireNonNull(wider), family, values, null);
  }
}
