package io.phenixdb.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.sqltests.expression.ExpressionCampaign;
import io.phenixdb.sqltests.expression.ExpressionCampaign.Difference;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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

  /** The share of expressions that must give the same value and type, other than NULL. */
  private static final double MIN_EQUAL_SHARE = 0.5;

  /**
   * Release 18 judges the expressions that begin so. PostgreSQL 15 miscomputes {@code width_bucket}
   * near a bound, and refuses to cast a JSON null to a number or a truth value.
   */
  private static final Predicate<String> OF_RELEASE_18 =
      Pattern.compile("^(WIDTH_BUCKET|CAST\\(CAST\\('null' AS jsonb\\) AS )").asPredicate();

  private static Predicate<String> knownDifferences() throws IOException {
    try (InputStream in =
        PostgresExpressionsTest.class.getResourceAsStream("/known-expression-differences.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("^"))
          .map(line -> Pattern.compile(line).asPredicate())
          .reduce(Predicate::or)
          .orElseThrow();
    }
  }

  private static ExpressionCampaign compare(
      TestPostgres postgres, long seed, int count, Predicate<String> judged) throws Exception {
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
        campaign.compareWithPostgres(database, reference, count, judged);
      }
    }
    return campaign;
  }

  /** The differences, each after its kind. */
  private static List<String> differences(ExpressionCampaign usual, ExpressionCampaign release18) {
    return Arrays.stream(Difference.values())
        .flatMap(kind ->
            Stream.concat(usual.found(kind).stream(), release18.found(kind).stream())
                .map(example -> kind + " " + example))
        .toList();
  }

  @Test
  void mostAnswersAreEqualAndEveryDifferenceIsKnown() throws Exception {
    assumeTrue(TestPostgres.isInstalled(), "PostgreSQL is not installed");
    assumeTrue(TestPostgres.version18().isPresent(), "PHENIX_POSTGRES_18_BIN is not set");
    long seed = Long.getLong("phenix.test.seed", 39);
    int count = 5_000 * Integer.getInteger("phenix.test.scale", 1);
    ExpressionCampaign campaign =
        compare(TestPostgres.startWithDefaults(), seed, count, OF_RELEASE_18.negate());
    ExpressionCampaign release18 =
        compare(
            TestPostgres.start(TestPostgres.version18().orElseThrow()), seed, count, OF_RELEASE_18);
    Files.createDirectories(Path.of(REPORT).getParent());
    List<String> differences = differences(campaign, release18);
    Files.write(Path.of(REPORT), differences);
    assertEquals(
        "", String.join("\n", differences.stream().filter(knownDifferences().negate()).toList()));
    assertTrue(
        campaign.equalValues() >= Math.max(count, campaign.compared()) * MIN_EQUAL_SHARE,
        campaign.equalValues() + " equal values of " + campaign.compared());
  }
}
