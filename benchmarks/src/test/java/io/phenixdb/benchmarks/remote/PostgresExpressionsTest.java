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
 * -Dphenix.test.scale=200} it compares a million. All differences are listed in the file {@value
 * #REPORT}.
 */
@Tag("long")
class PostgresExpressionsTest {
  private static final String REPORT = "target/expression-differences.txt";

  /** The kinds of expressions whose values are known to differ. */
  private static final Pattern KNOWN =
      Pattern.compile(
          String.join(
              "|",
              // Blanks in JSON, and floating-point numbers in it.
              "^(JSONB?_BUILD_|JSON_STRIP_NULLS|TO_JSON|ARRAY_TO_JSON|ROW_TO_JSON)",
              // A DECIMAL(p, s) or CHAR(n) gives its scale or length to the values beside it.
              "^(ARRAY\\[|CASE|COALESCE|GREATEST|LEAST|NULLIF|SIGN).*(numeric\\(|char\\(|\\[])",
              // A REAL beside an exact number is a DOUBLE, and a whole number stays whole.
              "^(ARRAY\\[|CASE|COALESCE|GREATEST|LEAST|NULLIF).*real",
              "^(CEIL|FLOOR|ROUND|TRUNC).*bigint",
              // NULLIF keeps its first type, and the sine of -0 degrees has no sign.
              "^NULLIF",
              "^COTD\\(CAST\\('-0'",
              // PostgreSQL 15 overflows here, and its table of zones has other local mean times.
              "^RIGHT.*-2147483648",
              "BC' AS date\\)",
              // Search values are ordered as their texts are, and have no escapes.
              "AS ts(vector|query)\\)",
              // Formats without fields, zones that are bare numbers, and the words of a text.
              "^(TO_CHAR|TO_DATE|TO_TIMESTAMP|TIMEZONE|TO_TSVECTOR|\\w*TO_TSQUERY|TS_HEADLINE)\\("));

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
