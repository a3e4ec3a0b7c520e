package io.phenixdb.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.sqltests.expression.ExpressionCampaign;
import io.phenixdb.sqltests.expression.ExpressionCampaign.Difference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Arrays;
import java.util.regex.Pattern;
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

  /** The differences that docs/reference/postgresql-compatibility.md lists. */
  private static final Pattern KNOWN =
      Pattern.compile(
          String.join(
              "|",
              // Blanks in JSON, and the spelling of floating-point numbers in it.
              "^(JSON_BUILD_|JSON_STRIP_NULLS|TO_JSON\\(|ARRAY_TO_JSON|ROW_TO_JSON)",
              "^(JSONB_BUILD_|TO_JSONB).*(real|double precision)",
              // A DECIMAL(p, s) or CHAR(n) gives its scale or length to the values beside it.
              "^(ARRAY|CASE|COALESCE|GREATEST|LEAST|NULLIF|SIGN).*(numeric\\(| char\\()",
              "^(?=.*(numeric| char)\\(\\d).* \\|\\| .* gave \\{",
              // An array of arrays keeps its empty and null elements.
              "^ARRAY\\[.*\\[]\\)",
              // A REAL beside an exact number is a DOUBLE. Rounding and NULLIF keep the type.
              "^(ARRAY\\[|CASE|COALESCE|GREATEST|LEAST).*real",
              "AS real\\).*\\(_float8\\), not .*\\(_float4\\)",
              "AS numeric\\S* (NOT )?IN \\(.* AS real\\)",
              "^(CEIL|FLOOR|ROUND|TRUNC).*(bigint|real)",
              "^NULLIF",
              "^COTD\\(CAST\\('-0'",
              // PostgreSQL 15 overflows or rounds here, and its table of zones has other local mean
              // times.
              "^RIGHT.*-2147483648",
              "^WIDTH_BUCKET.*(1e308.* not -2147483648|'1e-20' AS numeric)",
              "BC' AS date\\)",
              // An interval carries whole days, and a bare number in its place counts days.
              "'24:00' AS time\\).* gave -?1 day",
              "AS time\\w*\\) [-+] CAST\\('-?[\\d.]+' AS .* as UNTYPED_",
              // Search values are ordered as their texts are, and have no escapes.
              "AS ts(vector|query)\\)|^(TSVECTOR_TO_ARRAY|STRIP|SETWEIGHT|TS_DELETE).*bytea",
              // The words of a text, and dates without a year.
              "^(TO_TSVECTOR|\\w*TO_TSQUERY|TS_HEADLINE|TS_LEXIZE)\\(",
              "^TO_(DATE|TIMESTAMP)\\(.*( not 0001-.* BC|, CAST\\('it''s')",
              // A string beside a date that is no date, and the type of a NULL.
              "^(CASE|COALESCE|GREATEST|LEAST).*'\\{1,2,3}'.* as UNTYPED_.*\\(text\\), not",
              "^PG_TYPEOF\\(CAST\\(NULL AS char",
              // The digits of a double, other texts as the format of a number, and a time's date.
              "^TO_CHAR\\(CAST\\('[^']*' AS (real|double)",
              "^TO_CHAR\\(CAST\\('[^']*' AS (\\w*int|numeric).*, CAST\\('([^)]*[a-z][^)]*|[^09]*)' AS ",
              "^TO_CHAR\\(CAST\\('[^']*' AS time\\), CAST\\('[^)]*[a-z][^)]*' AS ",
              // An untyped parameter is a position, and a size is a whole number of bytes.
              "^SUBSTRING.* as UNTYPED_PARAMETER",
              "^PG_SIZE_PRETTY.*numeric"));

  @Test
  void noValueDiffersAndNoErrorIsInternal() throws Exception {
    long seed = Long.getLong("phenix.test.seed", 39);
    ExpressionCampaign campaign = new ExpressionCampaign(seed);
    try (DatabaseServer postgres = PostgresServer.start();
        DatabaseServer phenix = DatabaseServer.phenixForPostgres()) {
      assumeTrue(postgres != null, "PostgreSQL is not installed");
      try (Connection owner = postgres.connect();
          Statement statement = owner.createStatement()) {
        // Texts are ordered by code points, and letters of all scripts have a case.
        statement.execute(
            "CREATE DATABASE expressions TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C.UTF-8'");
      }
      String texts = "&prepareThreshold=0";
      try (Connection reference =
              DriverManager.getConnection(
                  postgres.url().replace("/postgres?", "/expressions?") + texts);
          Connection database = DriverManager.getConnection(phenix.url() + texts)) {
        campaign.compareWithPostgres(
            database, reference, 5_000 * Integer.getInteger("phenix.test.scale", 1));
      }
    }
    Files.createDirectories(Path.of(REPORT).getParent());
    Files.write(
        Path.of(REPORT),
        Arrays.stream(Difference.values())
            .flatMap(kind -> campaign.found(kind).stream().map(example -> kind + " " + example))
            .toList());
    assertEquals("", String.join("\n", campaign.found(Difference.INTERNAL_ERROR)), "seed " + seed);
    assertEquals(
        "",
        String.join(
            "\n",
            campaign.found(Difference.VALUE).stream()
                .filter(KNOWN.asPredicate().negate())
                .toList()),
        "seed " + seed);
  }
}
