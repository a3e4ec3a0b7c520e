package io.phenixdb.sqltests.generator;

import java.util.List;
import java.util.stream.Stream;

/**
 * The types of generated columns. They have few values, so that joins match and sorts have ties.
 * Floating-point values are binary fractions, whose sums do not depend on the order.
 */
enum Type {
  SMALLINT("SMALLINT", Family.NUMBER, "0;1;2;3;4;5;7;-1;12"),
  INT("INT", Family.NUMBER, "0;1;2;3;4;5;7;-1;12"),
  BIGINT("BIGINT", Family.NUMBER, "0;1;2;3;4;5;7;-1;12"),
  DECIMAL("NUMERIC(8, 2)", Family.NUMBER, "0;1;1.5;2;2.25;3;-1;10.5;4"),
  NUMERIC("NUMERIC", Family.NUMBER, "0|0.0;1|1.0|1.00;1.5|1.50;2|2.0;3;-1;2.25;10|10.0"),
  REAL("REAL", Family.NUMBER, "0|-0;1;1.5;2;3;-1;2.25;4"),
  DOUBLE("DOUBLE PRECISION", Family.NUMBER, "0|-0;1;1.5;2;3;-1;2.25;4"),
  BOOLEAN("BOOLEAN", Family.OWN, "true;false"),
  TEXT("TEXT", Family.TEXT, "a;ab;ab ;B;b;abc;€;10;"),
  VARCHAR("VARCHAR(6)", Family.TEXT, "a;ab;ab ;B;b;abc;€;10;"),
  CHAR("CHAR(4)", Family.TEXT, "a|a ;ab|ab ;B;b;abc;abcd;€;10"),
  CITEXT("CITEXT", Family.OWN, "a|A;ab|Ab|AB;b|B;abc;c|C;10;d"),
  DATE(
      "DATE",
      Family.MOMENT,
      "2024-01-01;2024-01-02;2024-01-31;2024-02-01;2024-02-29;2024-03-01;2023-12-31"),
  TIMESTAMP(
      "TIMESTAMP",
      Family.MOMENT,
      "2024-01-01 00:00:00;2024-01-01 12:30:00;2024-01-31 00:00:00;2024-02-01 00:00:00;"
          + "2024-02-29 23:59:59.5;2024-03-01 00:00:00;2023-12-31 23:00:00"),
  TIMESTAMPTZ(
      "TIMESTAMPTZ",
      Family.MOMENT,
      "2024-01-01 00:00:00+00|2024-01-01 02:00:00+02;2024-01-01 12:30:00+00;"
          + "2024-01-31 00:00:00+00;2024-02-01 00:00:00+00;2024-03-01 00:00:00+00"),
  TIME("TIME", Family.OWN, "00:00:00;06:00:00;12:00:00;12:00:00.5;18:30:00;23:59:59"),
  INTERVAL(
      "INTERVAL",
      Family.OWN,
      "1 mon|30 days;1 day|24 hours;2 mons|60 days;0 seconds;10 hours;20 hours;-1 days"),
  UUID(
      "UUID",
      Family.OWN,
      "00000000-0000-0000-0000-000000000001;7fffffff-0000-0000-0000-000000000000;"
          + "80000000-0000-0000-0000-000000000000;ffffffff-ffff-ffff-ffff-ffffffffffff"),
  BYTEA("BYTEA", Family.OWN, "\\x;\\x00;\\x0000;\\x01;\\x7f;\\x80;\\xff00"),
  INTS("INT[]", Family.OWN, "{1};{1,2};{2,1};{1,NULL};{3};{0,4,5};{2,2};{}"),
  TEXTS("TEXT[]", Family.OWN, "{a};{a,b};{b,a};{ab};{B,NULL};{}"),
  JSONB(
      "JSONB",
      Family.OWN,
      "{\"k\": 1}|{\"k\": 1.0};{\"k\": 2};{\"k\": \"a\"};{\"j\": 3, \"k\": 1};[1, 2];1|1.00;null"),
  INET("INET", Family.OWN, "10.0.0.1;10.0.0.2;10.0.0.0/8;9.255.0.1;192.168.0.1/24;::1"),
  RANGE("INT4RANGE", Family.OWN, "[1,3)|[1,2];[2,5);[3,4);[0,12);empty;[4,);(,2)"),
  MOOD("mood", Family.OWN, "sad;fine;happy;calm");

  /** Types of one family can be compared with each other. */
  private enum Family {
    NUMBER,
    TEXT,
    MOMENT,
    OWN
  }

  private final String sql;
  private final Family family;
  private final String values;

  /** A type whose values are separated by semicolons, and their spellings by bars. */
  Type(String sql, Family family, String values) {
    this.sql = sql;
    this.family = family;
    this.values = values;
  }

  String sql() {
    return sql;
  }

  boolean isComparableWith(Type other) {
    return this == other || (family == other.family && family != Family.OWN);
  }

  boolean isNumber() {
    return family == Family.NUMBER;
  }

  boolean isText() {
    return family == Family.TEXT;
  }

  /** Whether PostgreSQL has MIN and MAX for it. */
  boolean hasExtremes() {
    return this != BOOLEAN && this != UUID && this != JSONB && this != RANGE;
  }

  /** The different values, each as its equal spellings. */
  List<List<String>> distinctValues() {
    return Stream.of(values.split(";", -1)).map(each -> List.of(each.split("\\|", -1))).toList();
  }

  /** Whether equal values can be written differently. */
  boolean hasSpellings() {
    return values.contains("|");
  }

  /** A constant of exactly this type. */
  Sql literal(Draw draw) {
    String value = draw.of(draw.of(distinctValues()));
    return literal(value);
  }

  Sql literal(String value) {
    String written =
        this == INT
            ? value.startsWith("-") ? "(" + value + ")" : value
            : "CAST('" + value + "' AS " + sql + ")";
    return new Sql.Literal(written, "CAST(? AS " + sql + ")", value);
  }

  /** A constant that takes its type from the other operand of a comparison. */
  Sql untypedLiteral(Draw draw) {
    String value = draw.of(draw.of(distinctValues()));
    return new Sql.Literal(isNumber() ? value : "'" + value + "'", "?", value);
  }

  Sql nullValue() {
    return cast(Sql.of("NULL"));
  }

  Sql cast(Sql value) {
    return Sql.of("CAST({} AS {})", value, sql);
  }
}
