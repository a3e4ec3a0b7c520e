package io.phenixdb.sqltests.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random regular expressions find the matches and groups that they find in PostgreSQL. */
@Tag("long")
@Tag("required")
class RegexMatchesTest {
  private static final String MATCHES =
      """
      SELECT regexp_replace(t, p, '<\\&>', 'g' || f) || coalesce(regexp_match(t, p, f)::text, '')
      FROM (SELECT ?::text AS t, ?::text AS p, ?::text AS f) AS given
      """;

  private final long seed = Long.getLong("phenix.test.seed", 1);
  private final Random random = new Random(seed);

  @Test
  void matchesAndGroupsAreThoseOfPostgres() throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18");
    List<String> differences = new ArrayList<>();
    int matched = 0;
    int cases = 10_000 * Integer.getInteger("phenix.test.scale", 1);
    try (TestPostgres server = TestPostgres.start(TestPostgres.version18().orElseThrow());
        Connection postgres = DriverManager.getConnection(server.url("postgres"));
        Connection engine = DriverManager.getConnection("jdbc:phenix:mem:");
        PreparedStatement expected = postgres.prepareStatement(MATCHES);
        PreparedStatement actual = engine.prepareStatement(MATCHES)) {
      for (int i = 0; i < cases && differences.size() < 20; i++) {
        List<String> given = List.of(text(), pattern(), one("", "", "", "i", "n"));
        String answer = answer(expected, given);
        matched += answer.contains("<") ? 1 : 0;
        try {
          if (!answer.equals(answer(actual, given))) {
            differences.add(given + ": " + answer + ", not " + answer(actual, given));
          }
        } catch (SQLException e) {
          assertEquals("54001", e.getSQLState(), "only the limit of backtracking refuses " + given);
        }
      }
    }
    assertEquals("", String.join("\n", differences), "seed " + seed);
    assertTrue(matched > cases / 2, "most patterns match");
  }

  private static String answer(PreparedStatement query, List<String> given) throws SQLException {
    for (int i = 0; i < given.size(); i++) {
      query.setString(i + 1, given.get(i));
    }
    try (ResultSet rows = query.executeQuery()) {
      rows.next();
      return rows.getString(1);
    }
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    for (int length = random.nextInt(9); length > 0; length--) {
      text.append(one("a", "a", "b", "ab", "c", "A", " ", "\n", "😀"));
    }
    return text.toString();
  }

  private String pattern() {
    return random.nextInt(10) == 0
        ? "("
            + one("a+", "a*?", ".", "a|ab", "[ab]+?")
            + ")"
            + expression(1)
            + "\\1"
            + one("", "+", "b")
        : expression(2);
  }

  private String expression(int depth) {
    StringBuilder out = new StringBuilder();
    for (int items = 1 + random.nextInt(3); items > 0; items--) {
      if (random.nextInt(8) == 0) {
        out.append(one("^", "$", "\\y", "\\m", "\\Y", "(?=a)", "(?!b)", "(?<=a)", "(?<!b)"));
      }
      out.append(
              depth > 0 && random.nextInt(5) < 2
                  ? one("(", "(", "(?:") + expression(depth - 1) + ")"
                  : one("a", "b", "ab", ".", "[^a]", "[ab]", "\\w"))
          .append(one("", "", "", "", "*", "+", "?", "{2}", "{0,2}", "*?", "+?", "??", "{1,2}?"));
    }
    return random.nextInt(5) == 0 ? out + "|" + expression(depth) : out.toString();
  }
}
