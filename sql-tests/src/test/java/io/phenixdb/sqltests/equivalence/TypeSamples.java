package io.phenixdb.sqltests.equivalence;

import static io.phenixdb.sqltests.equivalence.TypeSample.of;

import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Samples of every type. The switches are exhaustive, so a new type does not compile without one.
 */
final class TypeSamples {
  /** The definitions that the samples need. */
  static final List<String> DEFINITIONS =
      List.of(
          "CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy')",
          "ALTER TYPE mood ADD VALUE 'angry' BEFORE 'sad'",
          "CREATE TYPE pair AS (n NUMERIC(20, 2), s TEXT)",
          "CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false)");

  /** Longer than a bound of a zone map, and than a page of an index. */
  private static final String LONG = "ab".repeat(200);

  private static final String WIDE = "ab".repeat(50_000);
  private static final String TEXTS = ";a;a ; a;A;ä;Z;it's;\uffee;\ud83d\ude00";
  private static final String LONG_TEXTS =
      String.join(";", TEXTS, LONG, LONG + "c", WIDE, WIDE + "c");
  private static final String FLOATS = "0;-0.0;0.1;-0.1;0.3;16777217;NaN;Infinity;-Infinity;";
  private static final String DATES =
      "infinity;-infinity;0044-03-15 BC;0001-01-01;1582-10-10;1969-12-31;9999-12-31";

  private TypeSamples() {}

  static List<TypeSample> all() {
    return Arrays.stream(TypeKind.values()).flatMap(TypeSamples::ofKind).toList();
  }

  private static Stream<TypeSample> ofKind(TypeKind kind) {
    return switch (kind) {
      case NULL -> Stream.empty(); // No column has this type.
      case BOOLEAN -> Stream.of(of("BOOLEAN", "true", _ -> "false").bound(Boolean::valueOf));
      case TINYINT -> integers("TINYINT", Byte.MAX_VALUE);
      case SMALLINT -> integers("SMALLINT", Short.MAX_VALUE);
      case INTEGER -> integers("INTEGER", Integer.MAX_VALUE);
      case BIGINT -> integers("BIGINT", Long.MAX_VALUE);
      case REAL -> Stream.of(numbers("REAL", FLOATS + "3.4e38;-3.4e38;1.2e-38", 1));
      case DOUBLE ->
          Stream.of(numbers("DOUBLE PRECISION", FLOATS + "1.7e308;-1.7e308;2.3e-308", 1));
      case DECIMAL ->
          Stream.of(
              decimals(5, 2), decimals(18, 0), decimals(19, 4), decimals(30, 2), decimals(38, 10));
      case CHAR -> Stream.of(of("CHAR(5)", TEXTS, TypeSamples::word));
      case VARCHAR ->
          Stream.of(
              of("VARCHAR(5)", TEXTS, TypeSamples::word),
              texts("TEXT").bound(text -> text),
              texts("TEXT").collated("\"de-x-icu\""),
              texts("TEXT").collated("any_case"));
      case VARBINARY ->
          Stream.of(
              of(
                      "BYTEA",
                      "\\x;\\x00;\\x0000;\\x7f;\\x80;\\xff;\\xff00;\\x" + WIDE,
                      random -> "\\x%04x".formatted(random.nextInt(1 << 16)))
                  .bound(text ->
                      text.startsWith("\\x") ? HexFormat.of().parseHex(text.substring(2)) : null));
      case DATE -> Stream.of(of("DATE", DATES, TypeSamples::date).bound(LocalDate::parse));
      case TIME ->
          Stream.of(
              of("TIME", "00:00:00;00:00:00.000001;23:59:59.999999;24:00:00", TypeSamples::time)
                  .bound(LocalTime::parse));
      case TIMESTAMP ->
          Stream.of(
              of("TIMESTAMP", DATES + ";1969-12-31T23:59:59.999999", TypeSamples::timestamp)
                  .bound(LocalDateTime::parse),
              of(
                      "TIMESTAMP(0)",
                      "2000-01-01T00:00:00.4;2000-01-01T00:00:00.5",
                      TypeSamples::timestamp)
                  .bound(LocalDateTime::parse));
      case TIMESTAMP_TZ ->
          Stream.of(
              of(
                      "TIMESTAMPTZ",
                      DATES + ";2000-01-01T01:00:00+01:00;2000-01-01T00:00:00+00:00",
                      random -> timestamp(random) + "-05:30")
                  .bound(OffsetDateTime::parse));
      case INTERVAL_MONTH ->
          one(
              "INTERVAL YEAR TO MONTH",
              "0 months;1 year;12 months;-1 month;-9999 years",
              "%d months");
      case INTERVAL_MICROS ->
          one(
              "INTERVAL DAY TO SECOND",
              "0 seconds;1 day;24 hours;-0.000001 seconds;99999 days",
              "%d hours");
      case UUID ->
          Stream.of(
              of(
                      "UUID",
                      new UUID(0, 0) + ";" + new UUID(-1, -1) + ";" + new UUID(0, Long.MIN_VALUE),
                      random -> new UUID(random.nextLong(), random.nextLong()).toString())
                  .bound(UUID::fromString));
      case JSON ->
          Stream.of("JSON", "JSONB")
              .flatMap(name ->
                  one(
                      name,
                      "null;true;{};[];\"\";1;1.0;-2;[1, 2];[1,2];{\"a\":1,\"b\":2};{\"b\":2, \"a\":1};\""
                          + WIDE
                          + '"',
                      "{\"n\": %d}"));
      case ENUM -> Stream.of(of("mood", "sad;ok;happy", _ -> "angry"));
      case ARRAY ->
          Stream.of(
                  decimals(4, 0),
                  decimals(22, 2),
                  numbers("DOUBLE PRECISION", "0;-0.0;NaN", 1),
                  texts("TEXT"),
                  texts("CITEXT"),
                  of("mood", "sad;ok;happy", _ -> "angry"))
              .map(TypeSample::array);
      case VECTOR ->
          Arrays.stream(VectorElement.values())
              .flatMap(element ->
                  switch (element) {
                    case FLOAT32, FLOAT16 ->
                        one(
                            "VECTOR(2, " + element + ")",
                            "[0,0];[-0.0,0];[-1,0.5];[65504,-65504]",
                            "[1,%d]");
                    case INT8 -> one("VECTOR(2, INT8)", "[0,0];[-128,127]", "[1,%d]");
                    case BINARY -> one("VECTOR(3, BINARY)", "[0,0,0];[1,1,1];[1,0,0]", "[0,0,1]");
                  });
      case EXTENDED -> Arrays.stream(ExtendedKind.values()).flatMap(TypeSamples::ofKind);
    };
  }

  private static Stream<TypeSample> ofKind(ExtendedKind kind) {
    String name = kind.name();
    return switch (kind) {
      case NUMERIC ->
          Stream.of(
              numbers(
                  name,
                  "0;0.00;1;1.0;-1.50;1e100;-1e100;1e-30;NaN;Infinity;-Infinity;" + "9".repeat(900),
                  3),
              decimals(50, 5));
      case INTERVAL ->
          one(
              name,
              "0;1 day;24 hours;1 mon;30 days;-1 mon 30 days;-178000000 years",
              "%d days -3 hours");
      case ROW -> one("pair", "(,);(-1,);(,a);(1,\"\");(1.00,\"\");(0," + WIDE + ")", "(%d,x)");
      case VECTOR, HALFVEC ->
          one(name, "[0];[-0.0];[0,0];[-1,2,3];[" + "1,".repeat(3000) + "1]", "[%d,1]");
      case SPARSEVEC -> one(name, "{}/3;{1:-1}/3;{3:1}/3;{1:1}/1000000", "{2:%d}/3");
      case VARBIT ->
          Stream.of(
              of(
                  name,
                  ";0;00;1;10;11111111;" + "10".repeat(9000),
                  random -> Integer.toBinaryString(random.nextInt(600))));
      case TSVECTOR -> one(name, ";a;a b;b a;a:1A;a:2;" + LONG, "w%d:3");
      case TSQUERY -> one(name, "a;!a;a & b;b & a;a | b;a:*;" + LONG, "w%d");
      case CITEXT -> Stream.of(texts(name));
      case HSTORE -> one(name, ";a=>NULL;a=>1,b=>2;b=>2,a=>1;a=>" + WIDE, "k=>%d");
      case INET, CIDR ->
          Stream.of(
              of(
                  name,
                  "0.0.0.0/0;10.0.0.0/8;10.0.0.0/9;255.255.255.255;::/0;ffff::/16",
                  random -> random.nextInt(256) + ".1.0.0/16"));
      case MACADDR ->
          Stream.of(
              of(
                  name,
                  "00:00:00:00:00:00;ff:ff:ff:ff:ff:ff",
                  random -> "%02x:00:2b:01:02:03".formatted(random.nextInt(256))));
      case TIMETZ ->
          Stream.of(
              of(
                  name,
                  "00:00:00+14;23:59:59.999999-12;12:00:00+01;11:00:00+00",
                  random -> time(random) + "+02"));
      case INT4MULTIRANGE, INT8MULTIRANGE, NUMMULTIRANGE ->
          one(name, "{};{(,)};{[1,2),[2,3)};{[1,3)};{[1,3),[5,)}", "{[%d,200),[300,400)}");
      case DATEMULTIRANGE, TSMULTIRANGE, TSTZMULTIRANGE ->
          Stream.of(
              of(
                  name,
                  "{};{(,)};{(,1969-12-31],[2000-01-01,)}",
                  random -> "{[" + date(random) + ",)}"));
      case LTREE -> one(name, ";a;a.b;a-b;a.b.c;ab", "top.n%d");
      case LQUERY -> one(name, "*;*{0,};a|b;!a{1,2}", "*.n%d");
      case LTXTQUERY -> one(name, "a;a&b;a & b;!(a|b)", "n%d");
      case REFCURSOR -> one(name, ";a;A", "c%d");
      case XML -> one(name, ";a;<a/>;<a></a>;<a/><b/>", "<n>%d</n>");
      case MONEY -> one(name, "0;-0.01;$1,000.00;92233720368547758.07", "%d.25");
      case POINT -> one(name, "(0,0);(-1e300,Infinity);(NaN,1)", "(%d,0.5)");
      case POLYGON -> one(name, "((0,0));((0,0),(1,1))", "((0,0),(1,1),(%d,2))");
      // They are stored as polygons are, and PostgreSQL's dialect does not compare them.
      case LINE, LSEG, BOX, PATH, CIRCLE -> Stream.empty();
      case PG_LSN ->
          Stream.of(
              of(
                  name,
                  "0/0;0/FFFFFFFF;1/0;FFFFFFFF/FFFFFFFF",
                  random -> "A/" + random.nextInt(300)));
      case INT4RANGE, INT8RANGE, NUMRANGE ->
          one(name, "empty;(,);(,-1];[-1,);[1,2);[1,1];[-2147483648,0)", "[%d,200)");
      case DATERANGE, TSRANGE, TSTZRANGE ->
          Stream.of(
              of(
                  name,
                  "empty;(,);[-infinity,infinity];(,1969-12-31];[2000-01-01,2000-01-01]",
                  random -> "[" + date(random) + ",)"));
    };
  }

  /** A sample whose ordinary values are a format of a small number. */
  private static Stream<TypeSample> one(String sql, String edges, String format) {
    return Stream.of(of(sql, edges, random -> format.formatted(random.nextInt(-120, 121))));
  }

  private static Stream<TypeSample> integers(String sql, long max) {
    return Stream.of(numbers(sql, "0;-1;9;10;" + max + ";" + (-max - 1), 0));
  }

  private static TypeSample decimals(int precision, int scale) {
    String max = new BigDecimal(new BigInteger("9".repeat(precision)), scale).toPlainString();
    String min = BigDecimal.valueOf(1, scale).toPlainString();
    return numbers(
        "NUMERIC(%d, %d)".formatted(precision, scale),
        String.join(";", "0;-50;200;900", max, "-" + max, min, "-" + min),
        Math.min(scale, 1));
  }

  private static TypeSample numbers(String sql, String edges, int scale) {
    return of(
            sql,
            edges,
            random -> BigDecimal.valueOf(random.nextInt(-120, 121), scale).toPlainString())
        .bound(BigDecimal::new);
  }

  private static TypeSample texts(String sql) {
    return of(sql, LONG_TEXTS, TypeSamples::word);
  }

  private static String word(Random random) {
    return random
        .ints(random.nextInt(1, 4), 0, 6)
        .mapToObj(i -> "abABé0".substring(i, i + 1))
        .collect(Collectors.joining());
  }

  private static String date(Random random) {
    return LocalDate.ofEpochDay(random.nextInt(-20_000, 20_000)).toString();
  }

  private static String time(Random random) {
    return "%02d:%02d:30".formatted(random.nextInt(24), random.nextInt(60));
  }

  private static String timestamp(Random random) {
    return date(random) + "T" + time(random);
  }
}
