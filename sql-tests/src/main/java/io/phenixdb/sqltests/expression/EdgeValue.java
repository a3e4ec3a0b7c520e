package io.phenixdb.sqltests.expression;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A value at which computations tend to go wrong. The table {@code edge} has one row, with a column
 * for each.
 *
 * @param type as SQL text that both databases read
 * @param text null for NULL
 */
public record EdgeValue(int number, String type, @Nullable String text) {
  /** Each line has a type and its values. */
  private static final String TABLE =
      """
      boolean|t|f
      smallint|0|1|-1|32767|-32768|7
      integer|0|1|-1|2|3|10|2147483647|-2147483648
      bigint|0|1|-3|9223372036854775807|-9223372036854775808|4294967296
      numeric(6,2)|0|1.5|-2.5|9999.99|0.01
      numeric(30,10)|0|1|-12345678901234567890.0123456789|0.0000000001
      numeric|0|1.0|-2.50|0.5|1e-20|123456789012345678901234567890123456789012.5|NaN|Infinity|-Infinity
      real|0|1.5|-0.25|3.4e38|NaN|Infinity
      double precision|0|-0|1|2.5|-0.1|1e308|1e-300|NaN|-Infinity
      text||a|Ab c| a |it's|1|%|a,b|ü€|day|UTC
      varchar(5)||ab|12
      char(3)|a|abc
      bytea|\\x|\\x00ff|abc
      date|2024-02-29|2023-03-26|1970-01-01|0044-03-15 BC|infinity
      time|00:00|12:34:56.789012|24:00
      timetz|23:30+02|00:00:00.5-03:30
      timestamp|2024-01-31 10:00|2023-03-26 02:30|2023-10-29 02:30:00.123456|1969-12-31 23:59:59.999999|-infinity
      timestamptz|2024-01-31 23:30+00|2023-10-29 00:30+00|2023-03-12 07:00:00.000001+00|infinity
      interval|0|1 day|25 hours|1 mon -1 day|-1 year 2 mons 3 days 04:05:06.7|1 microsecond
      uuid|a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
      jsonb|null|1.50|"a"|[]|[1, "a", null]|{"a": {"b": 1}, "c": [2]}
      integer[]|{}|{1,2,3}|{NULL,1}
      text[]|{}|{a}|{a,b,NULL}|{"b c",""}
      numeric[]|{1.0,2.50}
      inet|10.1.2.3|10.1.2.3/8|::1
      cidr|10.0.0.0/8
      money|0|-1234.56|0.05
      xml|<a>1</a>|a &amp; b
      point|(0,0)|(1.5,-2)
      varbit||1010|0110
      int4range|empty|[1,5)|[5,)
      numrange|[1.0,2.5]|(,1)
      tsvector||a:1 b:2A
      tsquery|a|a & !b
      """;

  /** The values of each type; the last one is NULL. */
  public static final Map<String, List<EdgeValue>> BY_TYPE = byType();

  private static Map<String, List<EdgeValue>> byType() {
    Map<String, List<EdgeValue>> byType = new LinkedHashMap<>();
    int number = 0;
    for (String line : TABLE.lines().toList()) {
      String[] texts = line.split("\\|", -1);
      List<EdgeValue> values = new ArrayList<>();
      for (int i = 1; i <= texts.length; i++) {
        values.add(new EdgeValue(number++, texts[0], i < texts.length ? texts[i] : null));
      }
      byType.put(texts[0], List.copyOf(values));
    }
    return Collections.unmodifiableMap(byType);
  }

  /** The statements that create and fill the table. */
  static List<String> table() {
    List<EdgeValue> all = BY_TYPE.values().stream().flatMap(List::stream).toList();
    return List.of(
        all.stream()
            .map(value -> value.column() + " " + value.type)
            .collect(Collectors.joining(", ", "CREATE TABLE edge (", ")")),
        all.stream()
            .map(EdgeValue::literal)
            .collect(Collectors.joining(", ", "INSERT INTO edge VALUES (", ")")));
  }

  String column() {
    return "c" + number;
  }

  /** The value as a string without a type. */
  String untyped() {
    return text == null ? "NULL" : "'" + text.replace("'", "''") + "'";
  }

  /** The value as a constant of its type. */
  public String literal() {
    return "CAST(" + untyped() + " AS " + type + ")";
  }
}
