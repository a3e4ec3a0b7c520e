package io.phenixdb.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the classes of a user's test suite in a JUnit of their own. */
public final class Suites {
  /** How many tests run at a time in a parallel suite. */
  public static final int THREADS = 4;

  private Suites() {}

  /** Runs classes, and requires that so many tests ran and all passed. */
  public static void assertPass(int tests, boolean parallel, Class<?>... classes) {
    TestExecutionSummary summary = run(parallel, classes);
    if (!summary.getFailures().isEmpty()) {
      throw new AssertionError(summary.getFailures().get(0).getException());
    }
    assertEquals(tests, summary.getTestsSucceededCount());
  }

  /** Runs classes. */
  public static TestExecutionSummary run(boolean parallel, Class<?>... classes) {
    String prefix = "junit.jupiter.execution.parallel.";
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                .configurationParameter(prefix + "enabled", String.valueOf(parallel))
                .configurationParameter(prefix + "mode.default", "concurrent")
                .configurationParameter(prefix + "config.strategy", "fixed")
                .configurationParameter(
                    prefix + "config.fixed.parallelism", String.valueOf(2 * THREADS))
                .build(),
            listener);
    return listener.getSummary();
  }

  /** Runs a statement, and returns the first value of its result or its update count. */
  public static int sql(DataSource database, String sql) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) {
        return statement.getUpdateCount();
      }
      ResultSet rows = statement.getResultSet();
      assertTrue(rows.next());
      return rows.getInt(1);
    }
  }
}
