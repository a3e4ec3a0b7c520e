package io.phenixdb.flyway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Flyway with its module for PostgreSQL, on a plain URL. */
@Tag("long")
class MigrationTest {
  private static FluentConfiguration flyway(TestDatabase database) {
    return Flyway.configure()
        .dataSource(database.url(), null, null)
        .placeholders(Map.of("since", "2020"))
        .cleanDisabled(false);
  }

  @ParameterizedTest
  @EnumSource
  void migrationsRunOnce(Placement placement) throws Exception {
    try (TestDatabase database = placement.open()) {
      Flyway flyway = flyway(database).load();
      assertEquals(3, flyway.migrate().migrationsExecuted);
      assertEquals(0, flyway.migrate().migrationsExecuted);
      assertTrue(flyway.validateWithResult().validationSuccessful);
      assertEquals("2", flyway.info().current().getVersion().toString());
      assertEquals(
          List.of("1|it's; here", "2|there"),
          database.query("SELECT id, title FROM recent ORDER BY id"));
      Flyway changed = flyway(database).placeholders(Map.of("since", "3000")).load();
      assertEquals(1, changed.migrate().migrationsExecuted, "the repeatable one");
      flyway.clean();
      assertEquals(
          List.of(),
          database.query(
              "SELECT table_name FROM information_schema.tables WHERE table_schema = 'main'"));
      assertEquals(3, flyway.migrate().migrationsExecuted);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aFailedMigrationLeavesNothing(Placement placement) throws Exception {
    try (TestDatabase database = placement.open()) {
      FluentConfiguration configuration =
          flyway(database).schemas("app").locations("classpath:db/broken");
      assertThrows(FlywayException.class, () -> configuration.load().migrate());
      assertEquals(
          List.of("flyway_schema_history"),
          database.query(
              "SELECT table_name FROM information_schema.tables WHERE table_schema = 'app'"));
      assertEquals(
          List.of("0"),
          database.query(
              "SELECT COUNT(*) FROM app.\"flyway_schema_history\" WHERE \"version\" IS NOT NULL"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void anExistingSchemaIsTakenOver(Placement placement) throws Exception {
    try (TestDatabase database = placement.open()) {
      database.execute(
          "CREATE TABLE paper (id BIGINT PRIMARY KEY, title VARCHAR(9))",
          "CREATE TABLE cites (a BIGINT, b BIGINT, PRIMARY KEY (a, b))");
      assertThrows(FlywayException.class, () -> flyway(database).load().migrate());
      assertEquals(2, flyway(database).baselineOnMigrate(true).load().migrate().migrationsExecuted);
    }
  }

  @ParameterizedTest
  @EnumSource
  void programsThatStartTogetherMigrateOnce(Placement placement) throws Exception {
    try (TestDatabase database = placement.open();
        var threads = Executors.newFixedThreadPool(4)) {
      List<Future<Integer>> executed = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        executed.add(threads.submit(() -> flyway(database).load().migrate().migrationsExecuted));
      }
      int sum = 0;
      for (Future<Integer> count : executed) {
        sum += count.get();
      }
      assertEquals(3, sum);
      assertFalse(database.query("SELECT * FROM recent").isEmpty());
    }
  }

  @ParameterizedTest
  @EnumSource
  void functionsStayWholeAndCleanDropsThem(Placement placement) throws Exception {
    try (TestDatabase database = placement.open()) {
      Flyway flyway = flyway(database).locations("classpath:db/functions").load();
      assertEquals(1, flyway.migrate().migrationsExecuted);
      assertEquals(
          List.of("it's; here|1", "(;'|1"),
          database.query("SELECT item, changed FROM price ORDER BY euros"));
      assertEquals(
          List.of("a;$$b|3|-1"), database.query("SELECT tagged(), total(1, 2), sign_of(-5)"));
      flyway.clean();
      assertEquals(1, flyway.migrate().migrationsExecuted);
    }
  }
}
