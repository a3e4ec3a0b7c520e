package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TimeZone;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares {@code compatibility=postgresql}, embedded and remote, with pgjdbc on PostgreSQL. {@code
 * -Dphenix.seed} chooses other values.
 */
@Tag("long")
class DriverDifferentialTest extends BothUrls {
  private static final long SEED = Long.getLong("phenix.seed", 1);

  /** We refuse to read a date from a time of day. */
  private static final String STRICTER = "time(tz)? .* getDate.*";

  private record Run(Observations behaviour, Observations values, Observations metadata) {}

  private static Run observe(String url) throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("compatibility", "postgresql");
    properties.setProperty(
        "binaryTransfer", "false"); // pgjdbc changes some results when it switches to binary.
    Run run = new Run(new Observations(), new Observations(), new Observations());
    try (Connection connection = DriverManager.getConnection(url, properties)) {
      new BehaviourProbes(connection, run.behaviour()).run();
      new ValueProbes(connection, run.values(), SEED).run();
      new MetadataProbes(connection, run.metadata()).run();
    }
    return run;
  }

  @Test
  void bothDriversGiveTheSameAnswers() throws Exception {
    TimeZone before = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    try (TestPostgres postgres = TestPostgres.start()) {
      Run expected = observe(postgres.url("postgres"));
      assertTrue(
          expected.values().outcomes.values().stream()
                  .filter(each -> !each.startsWith(Observations.REFUSED))
                  .count()
              > 2000);
      for (String url : urls()) {
        Run actual = observe(url);
        List<String> differences = new ArrayList<>();
        compare(expected.behaviour(), actual.behaviour(), false, differences);
        compare(expected.values(), actual.values(), true, differences);
        compare(expected.metadata(), actual.metadata(), true, differences);
        assertEquals("", String.join("\n", differences), url + " with seed " + SEED);
      }
    } finally {
      TimeZone.setDefault(before);
    }
  }

  /**
   * With {@code lenient}, a conversion that pgjdbc refuses may succeed or have another SQLSTATE,
   * but is no internal error.
   */
  private static void compare(
      Observations expected, Observations actual, boolean lenient, List<String> differences) {
    expected.outcomes.forEach((what, theirs) -> {
      String ours = actual.outcomes.get(what);
      boolean free =
          lenient
              && theirs.startsWith(Observations.REFUSED)
              && !ours.matches(Observations.REFUSED + "(?s)(XX|java).*");
      if (!free
          && !(what.matches(STRICTER) && ours.equals(Observations.REFUSED + "22018"))
          && !theirs.equals(ours)) {
        differences.add(what + ": " + ours + " instead of " + theirs);
      }
    });
  }
}
