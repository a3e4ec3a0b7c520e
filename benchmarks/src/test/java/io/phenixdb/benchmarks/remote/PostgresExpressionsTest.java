package io.phenixdb.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.sqltests.expression.ExpressionCampaign;
import io.phenixdb.sqltests.expression.ExpressionCampaign.Difference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random expressions on PhenixDB and on PostgreSQL, where that is installed. With {@code
 * -Dphenix.test.scale=200} it compares a million, which needs {@code
 * -Djunit.jupiter.execution.timeout.mode=disabled}. All differences are listed in the file {@value
 * #REPORT}.
 */
@Tag("long")
class PostgresExpressionsTest {
  private static final String REPORT = "target/expression-differences.txt";

  /** The other spellings of equal values that docs/reference/postgresql-compatibility.md lists. */
  private static final Pattern KNOWN_SPELLINGS =
      anyOf(
          // Blanks in JSON, and floating-point numbers in it.
          "^(JSONB?_BUILD_|JSON_STRIP_NULLS|TO_JSONB?\\(|ARRAY_TO_JSON|ROW_TO_JSON)",
          // A DECIMAL(p, s) or CHAR(n) gives its scale or length to the values beside it.
          "^(ARRAY|CASE|COALESCE|GREATEST|LEAST|NULLIF|SIGN).*(numeric\\(| char\\()",
          "^(?=.*(numeric| char)\\(\\d).* \\|\\| .* gave \\{",
          // A REAL beside an exact number is a DOUBLE. Rounding and NULLIF keep the type.
          "AS real\\).*\\(_?float8\\), not .*\\(_?float4\\)",
          "^(CEIL|FLOOR|ROUND|TRUNC).*(bigint|real)",
          "^NULLIF.*\\((?<own>\\w+)\\), not .*\\((?!\\k<own>\\))\\w+\\)$",
          // A very small power has one more zero, and an interval carries whole days.
          "(^POWER| \\^ ).* gave 0\\.0{16}",
          "'24:00' AS time\\).* gave -?1 day");

  /** The different values that the same page lists. */
  private static final Pattern KNOWN_VALUES =
      anyOf(
          // A floating-point number as the name of a JSON member.
          "^JSONB?_BUILD_OBJECT\\(CAST\\('[^']*' AS (real|double precision)\\)",
          // An array of arrays keeps its empty and null elements.
          "^ARRAY\\[.*\\[]\\).* not \\{}",
          // A REAL beside an exact number is a DOUBLE. Rounding keeps the type.
          "AS numeric\\S* (NOT )?IN \\(.* AS real\\)",
          "^(CEIL|FLOOR|ROUND|TRUNC).*'3.4e38' AS real",
          // PostgreSQL 15 overflows here, and its zones have other local mean times.
          "^RIGHT.*-2147483648",
          "^(?=.*Europe/Oslo).*BC' AS date\\)",
          // A bare number in the place of an interval counts days.
          "AS time\\w*\\) [-+] CAST\\('-?[\\d.]+' AS .* as UNTYPED_",
          // Search values are ordered as their texts are, and take in a text.
          "^(GREATEST|LEAST).*AS ts(vector|query)\\)|AS ts(vector|query)\\) (<|>|(NOT )?BETWEEN)",
          "(<=?|>=?|BETWEEN|AND) CAST\\('[^']*' AS ts(vector|query)\\).* gave [tf] .* not [tf] ",
          " \\|\\| .*\\(tsvector\\), not .*\\(text\\)",
          // The words of a text with signed numbers, exponents, commas, paths or dates, and dates
          // without a year.
          "^(TO_TSVECTOR|\\w*TO_TSQUERY|TS_HEADLINE)\\(.*CAST\\('[^']*([-+/]|\\d[e,])\\d[^']*' AS ",
          "^TO_(DATE|TIMESTAMP)\\(.*( not 0001-.* BC|, CAST\\('it''s')",
          // A string beside a date that is no date, and the type of a NULL.
          "^(ARRAY|CASE|COALESCE|GREATEST|LEAST).*'\\{1,2,3}'.* as UNTYPED_.*\\(_?text\\), not",
          "^PG_TYPEOF\\(CAST\\(NULL AS char",
          // The digits of a double, other texts as the format of a number, and a time's date.
          "^TO_CHAR\\(CAST\\('[^']*' AS (real|double)",
          "^TO_CHAR\\(CAST\\('[^']*' AS (\\w*int|numeric).*, CAST\\('([^)]*[a-zA-Z1-8][^)]*|[^09]*)' AS ",
          "^TO_CHAR\\(CAST\\('[^']*' AS time\\), CAST\\('[^)]*[a-z][^)]*' AS ",
          // An untyped parameter is a position, and a size is a whole number of bytes.
          "^SUBSTRING.*, CAST\\('-?\\d+' AS .* as UNTYPED_PARAMETER",
          "^PG_SIZE_PRETTY.*numeric.* not -?\\d+\\.\\d+ bytes",
          // Values of varying length are stored in another form.
          "^PG_COLUMN_SIZE(?!.* AS (boolean|\\w*int|integer|real|double precision|date|time|timestamp|timestamptz|uuid)\\).* as (COLUMN|LITERAL|TYPED))");

  /** The share of expressions that must give the same value and type, other than NULL. */
  private static final double MIN_EQUAL_SHARE = 0.5;

  /** The share of expressions that may differ in a way, with room for other seeds. */
  private static double maxShare(Difference kind) {
    return switch (kind) {
      case INTERNAL_ERROR -> 0;
      case VALUE -> 0.01;
      case SPELLING -> 0.007;
      case TYPE, SQLSTATE -> 0.023;
      case REFUSED, ACCEPTED -> 0.016;
    };
  }

  private static Pattern anyOf(String... patterns) {
    return Pattern.compile(String.join("|", patterns));
  }

  private static String unknown(List<String> examples, Pattern known) {
    return String.join("\n", examples.stream().filter(known.asPredicate().negate()).toList());
  }

  private static ExpressionCampaign compare(TestPostgres postgres, long seed, int count)
      throws Exception {
    ExpressionCampaign campaign = new ExpressionCampaign(seed);
    try (postgres;
        DatabaseServer phenix = DatabaseServer.phenixForPostgres()) {
      try (Connection owner = DriverManager.getConnection(postgres.url("postgres"));
          Statement statement = owner.createStatement()) {
        // Texts are ordered by code points, and letters of all scripts have a case.
        statement.execute(
            "CREATE DATABASE expressions TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C.UTF-8'");
      }
      String texts = "&prepareThreshold=0";
      try (Connection reference = DriverManager.getConnection(postgres.url("expressions") + texts);
          Connection database = DriverManager.getConnection(phenix.url() + texts)) {
        campaign.compareWithPostgres(database, reference, count);
      }
    }
    return campaign;
  }

  /**
   * The values that differ. PostgreSQL 15 miscomputes {@code width_bucket} near a bound, so release
   * 18 judges that function.
   */
  private static List<String> differentValues(
      ExpressionCampaign usual, ExpressionCampaign release18) {
    Predicate<String> isBucket = example -> example.startsWith("WIDTH_BUCKET");
    return Stream.concat(
            usual.found(Difference.VALUE).stream().filter(isBucket.negate()),
            release18.found(Difference.VALUE).stream().filter(isBucket))
        .toList();
  }

  @Test
  void mostAnswersAreEqualAndEveryKindOfDifferenceIsBounded() throws Exception {
    assumeTrue(TestPostgres.isInstalled(), "PostgreSQL is not installed");
    assumeTrue(TestPostgres.version18().isPresent(), "PHENIX_POSTGRES_18_BIN is not set");
    long seed = Long.getLong("phenix.test.seed", 39);
    int count = 5_000 * Integer.getInteger("phenix.test.scale", 1);
    ExpressionCampaign campaign = compare(TestPostgres.startWithDefaults(), seed, count);
    ExpressionCampaign release18 =
        compare(TestPostgres.start(TestPostgres.version18().orElseThrow()), seed, count);
    Files.createDirectories(Path.of(REPORT).getParent());
    Files.write(
        Path.of(REPORT),
        Arrays.stream(Difference.values())
            .flatMap(kind -> campaign.found(kind).stream().map(example -> kind + " " + example))
            .toList());
    assertAll(
        "seed " + seed,
        () ->
            assertTrue(
                campaign.equalValues() >= count * MIN_EQUAL_SHARE,
                campaign.equalValues() + " equal values of " + count),
        () ->
            assertAll(
                Arrays.stream(Difference.values())
                    .map(kind ->
                        () ->
                            assertTrue(
                                campaign.count(kind) <= count * maxShare(kind),
                                kind + ": " + campaign.count(kind) + " of " + count))),
        () -> assertEquals(List.of(), campaign.found(Difference.INTERNAL_ERROR)),
        () -> assertEquals("", unknown(differentValues(campaign, release18), KNOWN_VALUES)),
        () ->
            assertEquals(
                "",
                unknown(
                    campaign.found(Difference.SPELLING),
                    anyOf(KNOWN_SPELLINGS.pattern(), KNOWN_VALUES.pattern()))));
  }
}
