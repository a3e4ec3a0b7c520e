package io.phenixdb.executor.expression;

import static io.phenixdb.executor.expression.ExpressionTester.assertFails;
import static io.phenixdb.executor.expression.ExpressionTester.evaluate;
import static io.phenixdb.executor.expression.ExpressionTester.value;
import static io.phenixdb.executor.fixture.Plans.call;
import static io.phenixdb.executor.fixture.Plans.column;
import static io.phenixdb.executor.fixture.Plans.constant;
import static io.phenixdb.executor.fixture.Plans.number;
import static io.phenixdb.executor.fixture.Plans.text;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.fixture.Values;
import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.EncodingFunction;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FunctionsTest {
  private static final DataType TEXT = DataType.VARCHAR;
  private static final DataType LONG = DataType.BIGINT;
  private static final DataType TRUTH = DataType.BOOLEAN;

  private static void texts(String expected, ScalarFunction function, Expression... arguments) {
    assertEquals(expected, value(call(function, TEXT, arguments)));
  }

  private static void numbers(long expected, ScalarFunction function, Expression... arguments) {
    assertEquals(expected, value(call(function, LONG, arguments)));
  }

  private static void truth(boolean expected, ScalarFunction function, Expression... arguments) {
    assertEquals(expected, value(call(function, TRUTH, arguments)));
  }

  @Test
  void textIsCountedInCodePoints() {
    Expression clef = text("a\uD834\uDD1Eé");
    numbers(3, TextFunction.CHAR_LENGTH, clef);
    numbers(7, TextFunction.OCTET_LENGTH, clef);
    texts("\uD834\uDD1E", TextFunction.SUBSTRING, clef, number(2), number(1));
    texts("a\uD834\uDD1E", TextFunction.LEFT, clef, number(2));
    texts("é", TextFunction.RIGHT, clef, number(1));
    texts("\uD834\uDD1Eé", TextFunction.RIGHT, clef, number(-1));
    texts("é\uD834\uDD1Ea", TextFunction.REVERSE, clef);
    numbers(3, TextFunction.POSITION, text("é"), clef);
    texts("AÉ", TextFunction.UPPER, text("aé"));
    texts("xxaé", TextFunction.LPAD, text("aé"), number(4), text("x"));
    texts("aéxy", TextFunction.RPAD, text("aé"), number(4), text("xy"));
  }

  @Test
  void textFunctionsFollowTheirDefinitions() {
    texts("bc", TextFunction.SUBSTRING, text("abcd"), number(2), number(2));
    texts("a", TextFunction.SUBSTRING, text("abcd"), number(-1), number(3));
    texts("", TextFunction.SUBSTRING, text("abcd"), number(9));
    assertFails(
        SqlState.SUBSTRING_ERROR,
        call(TextFunction.SUBSTRING, TEXT, text("a"), number(1), number(-1)));
    texts("ab", TextFunction.TRIM_BOTH, text("xxabx"), text("x"));
    texts("abx", TextFunction.TRIM_LEADING, text("xxabx"), text("x"));
    texts("xxab", TextFunction.TRIM_TRAILING, text("xxabx"), text("x"));
    texts("a-b", TextFunction.CONCAT, text("a"), text("-"), text("b"));
    texts("a,b", TextFunction.CONCAT_WS, text(","), text("a"), constant(null, TEXT), text("b"));
    assertEquals(null, value(call(TextFunction.CONCAT, TEXT, text("a"), constant(null, TEXT))));
    texts("Hello World", TextFunction.INITCAP, text("hELLO wORLD"));
    texts("xbxd", TextFunction.REPLACE, text("abad"), text("a"), text("x"));
    texts("1b", TextFunction.TRANSLATE, text("abc"), text("ac"), text("1"));
    texts("ababab", TextFunction.REPEAT, text("ab"), number(3));
    assertFails(
        SqlState.PROGRAM_LIMIT_EXCEEDED,
        call(TextFunction.REPEAT, TEXT, text("ab"), number(Long.MAX_VALUE)));
    texts("aXYd", TextFunction.OVERLAY, text("abcd"), text("XY"), number(2), number(2));
    texts("c", TextFunction.SPLIT_PART, text("a-b-c"), text("-"), number(-1));
    texts("", TextFunction.SPLIT_PART, text("a-b"), text("-"), number(5));
    numbers(0, TextFunction.POSITION, text("x"), text("abc"));
    numbers(4, TextFunction.POSITION, text("a"), text("abca"), number(2));
    truth(true, TextFunction.STARTS_WITH, text("abc"), text("ab"));
    truth(false, TextFunction.ENDS_WITH, text("abc"), text("ab"));
    texts("900150983cd24fb0d6963f7d28e17f72", EncodingFunction.MD5, text("abc"));
    texts("ff", EncodingFunction.TO_HEX, number(255));
    numbers(8364, TextFunction.ASCII, text("€"));
    texts("€", TextFunction.CHR, number(8364));
  }

  @Test
  void likeMatchesPatterns() {
    String[][] cases = {
      {"abc", "abc", "1"},
      {"abc", "a%", "1"},
      {"abc", "%c", "1"},
      {"abc", "%b%", "1"},
      {"abc", "_b_", "1"},
      {"abc", "__", "0"},
      {"abc", "%d%", "0"},
      {"", "%", "1"},
      {"", "", "1"},
      {"", "_", "0"},
      {"a%c", "a\\%c", "1"},
      {"abc", "a\\%c", "0"},
      {"aab", "%ab", "1"},
      {"abab", "ab%ab", "1"},
      {"aba", "ab%ba", "0"},
      {"é", "_", "1"},
      {"abcabd", "%ab_", "1"},
      {"xay", "%a_%", "1"},
      {"mississippi", "m%iss%pi", "1"},
      {"mississippi", "%issip_i", "1"},
      {"abc", "abc%%", "1"},
      {"abc", "ab", "0"},
    };
    for (String[] test : cases) {
      assertEquals(
          test[2].equals("1"),
          value(call(PatternFunction.LIKE, TRUTH, text(test[0]), text(test[1]))),
          test[0] + " LIKE " + test[1]);
    }
    truth(true, PatternFunction.ILIKE, text("ABC"), text("a%"));
    truth(true, PatternFunction.LIKE, text("a_c"), text("a!_c"), text("!"));
    assertFails(
        SqlState.INVALID_ESCAPE_SEQUENCE,
        call(PatternFunction.LIKE, TRUTH, text("a"), text("a\\")));
  }

  @Test
  void randomLikePatternsAgreeWithRegularExpressions() {
    Random random = new Random(5);
    for (int i = 0; i < 3000; i++) {
      String text = letters(random, "abé", 8);
      String pattern = letters(random, "abé%%_", 6);
      String regex = pattern.replace("%", ".*").replace("_", ".");
      assertEquals(
          text.matches(regex),
          value(call(PatternFunction.LIKE, TRUTH, text(text), text(pattern))),
          () -> "'" + text + "' LIKE '" + pattern + "'");
    }
  }

  private static String letters(Random random, String alphabet, int limit) {
    StringBuilder out = new StringBuilder();
    for (int n = random.nextInt(limit); n > 0; n--) {
      out.append(alphabet.charAt(random.nextInt(alphabet.length())));
    }
    return out.toString();
  }

  @Test
  void regularExpressionsMatchAndReplace() {
    truth(true, PatternFunction.REGEXP_LIKE, text("foo123"), text("[0-9]+$"));
    truth(true, PatternFunction.SIMILAR_TO, text("abc"), text("a(b|x)%"));
    truth(false, PatternFunction.SIMILAR_TO, text("abc"), text("b%"));
    texts("b-a", PatternFunction.REGEXP_REPLACE, text("a-b"), text("(.)-(.)"), text("\\2-\\1"));
    texts("x.x", PatternFunction.REGEXP_REPLACE, text("1.2"), text("[0-9]"), text("x"), text("g"));
    assertFails(
        SqlState.INVALID_REGULAR_EXPRESSION,
        call(PatternFunction.REGEXP_LIKE, TRUTH, text("a"), text("(")));
  }

  private static Expression time(String text, DataType type) {
    return new Expression.Cast(text(text), type, false);
  }

  private static String shown(Expression expression) {
    return (String) value(new Expression.Cast(expression, TEXT, false));
  }

  @Test
  void fieldsOfTimestampsAreExtracted() {
    Expression value = time("2026-03-04 05:06:07.89", DataType.TIMESTAMP);
    Object[][] fields = {
      {"YEAR", 2026L},
      {"QUARTER", 1L},
      {"MONTH", 3L},
      {"WEEK", 10L},
      {"DAY", 4L},
      {"DOW", 3L},
      {"ISODOW", 3L},
      {"DOY", 63L},
      {"HOUR", 5L},
      {"MINUTE", 6L},
      {"SECOND", 7L},
      {"MILLISECOND", 7890L},
      {"MICROSECOND", 7_890_000L},
      {"CENTURY", 21L},
      {"DECADE", 202L},
      {"EPOCH", 1772600767L},
    };
    for (Object[] field : fields) {
      numbers((Long) field[1], DatetimeFunction.EXTRACT, text((String) field[0]), value);
    }
    assertEquals(
        new java.math.BigDecimal("7.890000"),
        value(call(DatetimeFunction.EXTRACT, DataType.decimal(8, 6), text("SECOND"), value)));
    assertFails(
        SqlState.INVALID_ARGUMENT, call(DatetimeFunction.EXTRACT, LONG, text("FORTNIGHT"), value));
  }

  @Test
  void datesAndTimestampsAreTruncatedAndShifted() {
    Expression value = time("2026-03-31 05:06:07.89", DataType.TIMESTAMP);
    DataType type = DataType.TIMESTAMP;
    assertEquals(
        "2026-01-01 00:00:00",
        shown(call(DatetimeFunction.DATE_TRUNC, type, text("quarter"), value)));
    assertEquals(
        "2026-03-30 00:00:00", shown(call(DatetimeFunction.DATE_TRUNC, type, text("WEEK"), value)));
    assertEquals(
        "2026-02-28 05:06:07.89",
        shown(
            call(
                DatetimeFunction.DATETIME_MINUS,
                type,
                value,
                constant(1L, DataType.INTERVAL_MONTH))));
    assertEquals(
        "2026-04-01 05:06:07.89",
        shown(
            call(
                DatetimeFunction.DATETIME_PLUS,
                type,
                value,
                constant(86_400_000_000L, DataType.INTERVAL_MICROS))));
    assertFails(
        SqlState.DATETIME_FIELD_OVERFLOW,
        call(
            DatetimeFunction.DATETIME_PLUS,
            type,
            value,
            constant(Long.MAX_VALUE, DataType.INTERVAL_MICROS)));
    assertEquals(
        "1 day 05:06:07.89",
        shown(
            call(
                DatetimeFunction.DATETIME_DIFFERENCE,
                DataType.INTERVAL_MICROS,
                value,
                time("2026-03-30", DataType.TIMESTAMP))));
    assertEquals(
        "2026-03-31",
        shown(call(DatetimeFunction.LAST_DAY, DataType.DATE, time("2026-03-05", DataType.DATE))));
    assertEquals(
        "2026-03-31 05:05:00",
        shown(
            call(
                DatetimeFunction.TIME_BUCKET,
                type,
                constant(300_000_000L, DataType.INTERVAL_MICROS),
                value)));
    numbers(
        2,
        DatetimeFunction.TIMESTAMPDIFF,
        text("MONTH"),
        time("2026-01-31", DataType.TIMESTAMP),
        value);
    assertFails(
        SqlState.DATETIME_FIELD_OVERFLOW,
        call(DatetimeFunction.MAKE_DATE, DataType.DATE, number(2026), number(2), number(30)));
  }

  @Test
  void theClockIsTheStatementsInTheSessionsZone() {
    assertEquals("2026-03-04", shown(call(DatetimeFunction.CURRENT_DATE, DataType.DATE)));
    assertEquals(
        "2026-03-04 07:06:07.891234",
        shown(call(DatetimeFunction.LOCALTIMESTAMP, DataType.TIMESTAMP)));
    assertEquals(
        "2026-03-04 07:06:07.891234+02",
        shown(call(DatetimeFunction.CURRENT_TIMESTAMP, DataType.TIMESTAMP_TZ)));
    texts("alice", SessionFunction.CURRENT_USER);
  }

  @Test
  void vectorsAreMeasuredAndCombined() {
    DataType type = DataType.vector(2, VectorElement.FLOAT32);
    Expression a = constant(new float[] {3, 4}, type);
    Expression b = constant(new float[] {0, 4}, type);
    DataType number = DataType.DOUBLE;
    assertEquals(3.0, value(call(VectorFunction.EUCLIDEAN_DISTANCE, number, a, b)));
    assertEquals(-16.0, value(call(VectorFunction.DOT_DISTANCE, number, a, b)));
    assertEquals(16.0, value(call(VectorFunction.INNER_PRODUCT, number, a, b)));
    assertEquals(5.0, value(call(VectorFunction.L2_NORM, number, a)));
    assertEquals(0.2, (Double) value(call(VectorFunction.COSINE_DISTANCE, number, a, b)), 1e-6);
    assertEquals(List.of(3f, 8f), value(call(VectorFunction.VECTOR_ADD, type, a, b)));
    assertEquals(List.of(0.6f, 0.8f), value(call(VectorFunction.L2_NORMALIZE, type, a)));
    assertEquals(
        null, value(call(VectorFunction.EUCLIDEAN_DISTANCE, number, a, constant(null, type))));
    Expression three = constant(new float[] {1, 2, 3}, DataType.vector(3, VectorElement.FLOAT32));
    assertFails(SqlState.DATA_EXCEPTION, call(VectorFunction.EUCLIDEAN_DISTANCE, number, a, three));
    var rows =
        Values.batch(
            List.of(type), new Object[][] {{new float[] {3, 4}}, {null}, {new float[] {0, 0}}});
    assertEquals(
        Arrays.asList(3.0, null, 4.0),
        evaluate(call(VectorFunction.EUCLIDEAN_DISTANCE, number, column(0, type), b), rows));
  }

  @Test
  void arraysAndJsonAreTakenApart() {
    DataType array = DataType.array(LONG);
    Expression some = constant(Arrays.asList(1L, null, 3L), array);
    numbers(3, ArrayFunction.CARDINALITY, some);
    numbers(3, ArrayFunction.ARRAY_ELEMENT, some, number(3));
    assertEquals(null, value(call(ArrayFunction.ARRAY_ELEMENT, LONG, some, number(4))));
    truth(true, ArrayFunction.ARRAY_CONTAINS, some, number(1));
    assertEquals(null, value(call(ArrayFunction.ARRAY_CONTAINS, TRUTH, some, number(9))));
    texts("1-3", ArrayFunction.ARRAY_TO_STRING, some, text("-"));
    assertEquals(
        Arrays.asList(5L, null),
        value(call(ArrayFunction.ARRAY, array, number(5), constant(null, LONG))));
    Expression json = text("{\"a\": {\"b\": [10, \"x\\u0041\", {\"c\": true}]}, \"n\": null}");
    texts("10", JsonFunction.JSON_VALUE, json, text("$.a.b[0]"));
    texts("xA", JsonFunction.JSON_VALUE, json, text("lax $.a.b[1]"));
    texts("{\"c\": true}", JsonFunction.JSON_QUERY, json, text("$.a.b[2]"));
    truth(true, JsonFunction.JSON_EXISTS, json, text("$.n"));
    truth(false, JsonFunction.JSON_EXISTS, json, text("$.z"));
    assertEquals(null, value(call(JsonFunction.JSON_VALUE, TEXT, json, text("$.a"))));
    texts("10", JsonFunction.JSON_VALUE, json, text("$.a.b ? (@ > 1)"));
    assertFails(
        SqlState.FEATURE_NOT_SUPPORTED,
        call(JsonFunction.JSON_VALUE, TEXT, json, text("$.a.median()")));
  }

  @Test
  void functionsOfUntypedNullAreNull() {
    Expression untyped = new Expression.Constant(null, DataType.NULL);
    assertEquals(null, value(call(TextFunction.UPPER, TEXT, untyped)));
    assertEquals(null, value(call(ArithmeticOperator.ADD, LONG, number(1), untyped)));
    assertEquals(null, value(call(LogicOperator.EQUAL, TRUTH, text("a"), untyped)));
    assertEquals("a", value(call(LogicOperator.COALESCE, TEXT, untyped, text("a"))));
  }

  @Test
  void sequencesGiveEachRowItsOwnValue() {
    var rows = Values.batch(List.of(LONG), new Object[][] {{1L}, {2L}, {3L}});
    assertEquals(List.of(1L, 11L, 21L), evaluate(new Expression.NextValue(7, LONG), rows));
  }
}
