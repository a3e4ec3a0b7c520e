package io.phenixdb.junit;

import static io.phenixdb.junit.Suites.sql;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.Placement;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PhenixExtensionTest {
  private static final AtomicInteger MIGRATIONS = new AtomicInteger();
  private static final CyclicBarrier ALL_WRITTEN = new CyclicBarrier(Suites.THREADS);
  private static final List<Long> HEAP_BYTES = new ArrayList<>();

  /** What the suites register. */
  private static PhenixExtension extension = new PhenixExtension(PhenixExtensionTest::migrate);

  private static void migrate(DataSource template) throws SQLException {
    MIGRATIONS.incrementAndGet();
    sql(template, "CREATE TABLE note (id SERIAL PRIMARY KEY, words VARCHAR, embedding VECTOR(2))");
    sql(template, "CREATE FULLTEXT INDEX ON note (words)");
    sql(template, "CREATE VECTOR INDEX ON note (embedding)");
    sql(template, "INSERT INTO note (words, embedding) VALUES ('seed', '[1,2]')");
  }

  static class Parallel {
    @RegisterExtension static final Extension DATABASE = new Current();

    @BeforeEach
    void add(DataSource database) throws SQLException {
      assertEquals(2, sql(database, "INSERT INTO note (words) VALUES ('written') RETURNING id"));
    }

    @RepeatedTest(Suites.THREADS / 2)
    void seesOnlyItsOwnRows(TestDatabase database) throws Exception {
      ALL_WRITTEN.await(1, TimeUnit.MINUTES);
      assertEquals(
          1, sql(database, "SELECT count(*) FROM note WHERE MATCH (words) AGAINST ('written')"));
      // It is left open, in a transaction.
      Connection connection = DriverManager.getConnection(database.url());
      connection.setAutoCommit(false);
      assertEquals(2, connection.createStatement().executeUpdate("DELETE FROM note"));
    }
  }

  static class AlsoParallel extends Parallel {}

  /** Passes calls to the extension of the running test. */
  private static final class Current implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return extension.supportsParameter(parameter, context);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return extension.resolveParameter(parameter, context);
    }
  }

  @ParameterizedTest
  @EnumSource
  void parallelTestsOfTwoClassesShareOneMigrationAndNoRows(Placement placement)
      throws SQLException {
    try (var server = placement.open()) {
      List<String> before = server.query("SELECT datname FROM pg_database");
      MIGRATIONS.set(0);
      extension = new PhenixExtension(server.url(), PhenixExtensionTest::migrate);

      Suites.assertPass(Suites.THREADS, true, Parallel.class, AlsoParallel.class);

      assertEquals(1, MIGRATIONS.get());
      assertEquals(before, server.query("SELECT datname FROM pg_database"));
    }
  }

  @Test
  void aFailedMigrationRunsOnceAndFailsEachTest() {
    MIGRATIONS.set(0);
    extension =
        new PhenixExtension(template -> {
          migrate(template);
          sql(template, "SELECT * FROM absent");
        });

    var failures = Suites.run(false, Parallel.class).getFailures();

    assertEquals(2, failures.size());
    failures.forEach(failure ->
        assertEquals(
            "42P01",
            assertInstanceOf(SQLException.class, failure.getException().getCause()).getSQLState()));
    assertEquals(1, MIGRATIONS.get());
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdbc:phenix:mem:shop;database=live", "jdbc:other:shop"})
  void aUrlThatWouldLeadAllTestsToOneDatabaseIsRefused(String url) {
    assertEquals(
        "22023", assertThrows(SQLException.class, () -> TestDatabase.create(url)).getSQLState());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:phenix:mem:shop;compatibility=postgresql",
        "jdbc:postgresql:/phenix:mem:shop"
      })
  void branchesHaveThePropertiesOfTheUrl(String url) throws SQLException {
    try (TestDatabase template = TestDatabase.create(url)) {
      sql(template, "CREATE TABLE t AS SELECT 7 AS n");
      try (TestDatabase branch = template.branch()) {
        sql(template, "DELETE FROM t");
        assertEquals(7, sql(branch, "SELECT n FROM public.t WHERE current_schema() = 'public'"));
      }
    }
  }

  static class Many {
    @RegisterExtension
    static final PhenixExtension DATABASE = new PhenixExtension(PhenixExtensionTest::migrate);

    @RepeatedTest(500)
    void writes(DataSource database, RepetitionInfo repetition) throws SQLException {
      sql(database, "INSERT INTO note (words, embedding) VALUES ('written', '[3,4]')");
      assertEquals(2, sql(database, "SELECT id FROM note ORDER BY embedding <=> '[3,4]' LIMIT 1"));
      if (repetition.getCurrentRepetition() % 100 == 0) {
        System.gc();
        HEAP_BYTES.add(ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
      }
    }
  }

  @Test
  void fiveHundredTestsLeaveTheHeapLevel() {
    Suites.assertPass(500, false, Many.class);

    // JUnit keeps about 3 kB for each test. A database that stayed would take many times the bound.
    long bytesPerTest = (HEAP_BYTES.get(4) - HEAP_BYTES.get(1)) / 300;
    assertTrue(bytesPerTest < 10_000, HEAP_BYTES::toString);
  }
}
