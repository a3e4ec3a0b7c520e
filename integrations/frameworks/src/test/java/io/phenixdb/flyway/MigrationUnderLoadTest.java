package io.phenixdb.flyway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Flyway applies twenty migrations while an application writes without retries. */
@Tag("long")
class MigrationUnderLoadTest {
  private static final int ITEMS = 2_000;
  private static final int CLIENTS = 4;
  private static final List<String> MIGRATIONS =
      """
      ALTER TABLE item ADD COLUMN colour TEXT; UPDATE item SET colour = 'red'
      ALTER TABLE sale ADD COLUMN quantity INT NOT NULL DEFAULT 1
      ALTER TABLE item ALTER COLUMN name TYPE VARCHAR(80)
      ALTER TABLE item ALTER COLUMN name SET NOT NULL
      ALTER TABLE item ADD UNIQUE (name)
      ALTER TABLE item ALTER COLUMN sold TYPE NUMERIC(12)
      CREATE INDEX by_sold ON item (sold)
      CREATE INDEX ON item (lower(name))
      CREATE INDEX ON sale (item_id) WHERE quantity > 1
      ALTER TABLE item ADD CHECK (sold >= 0)
      ALTER TABLE sale ADD CONSTRAINT of_item FOREIGN KEY (item_id) REFERENCES item NOT VALID
      ALTER TABLE sale VALIDATE CONSTRAINT of_item
      CREATE TABLE maker (id INT PRIMARY KEY); ALTER TABLE item ADD COLUMN maker_id INT REFERENCES maker
      INSERT INTO maker VALUES (1); UPDATE item SET maker_id = 1
      ALTER TABLE item ADD COLUMN twice NUMERIC(14) GENERATED ALWAYS AS (sold * 2) STORED
      CREATE FULLTEXT INDEX ON item (name)
      ALTER TABLE item RENAME COLUMN colour TO shade; COMMENT ON TABLE item IS 'for sale'
      CREATE VIEW popular AS SELECT id FROM item WHERE sold > 9
      DROP INDEX by_sold
      ALTER TABLE item DROP COLUMN shade
      """
          .lines()
          .toList();

  private final Set<String> errors = ConcurrentHashMap.newKeySet();
  private final Semaphore served = new Semaphore(0);
  private volatile boolean stopped;

  @ParameterizedTest
  @EnumSource
  void noRequestFails(Placement placement, @TempDir Path folder) throws Exception {
    for (int i = 0; i < MIGRATIONS.size(); i++) {
      Files.writeString(folder.resolve("V" + (i + 2) + "__step.sql"), MIGRATIONS.get(i));
    }
    try (TestDatabase database = placement.open();
        var threads = Executors.newFixedThreadPool(CLIENTS)) {
      database.execute(
          "CREATE TABLE item (id INT PRIMARY KEY, name VARCHAR(20), sold INT)",
          "CREATE TABLE sale (id BIGSERIAL PRIMARY KEY, item_id INT)",
          "INSERT INTO item SELECT i, 'Item ' || i, 0 FROM generate_series(1, " + ITEMS + ") g(i)");
      Flyway flyway =
          Flyway.configure()
              .dataSource(database.url(), null, null)
              .locations("filesystem:" + folder)
              .baselineOnMigrate(true)
              .load();
      List<Future<Long>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        Random random = new Random(i);
        clients.add(threads.submit(() -> serve(database.url(), random)));
      }
      try {
        served.acquire(100);
        assertEquals(20, flyway.migrate().migrationsExecuted);
      } finally {
        stopped = true;
      }
      long sales = 0;
      for (Future<Long> client : clients) {
        sales += client.get();
      }
      assertEquals(Set.of(), errors);
      assertEquals(
          List.of(sales + "|" + 2 * sales),
          database.query("SELECT (SELECT count(*) FROM sale), sum(twice) FROM item"));
    }
  }

  /** Returns the number of sales. */
  private long serve(String url, Random random) throws SQLException {
    long sales = 0;
    try (Connection connection = DriverManager.getConnection(url);
        PreparedStatement count =
            connection.prepareStatement("UPDATE item SET sold = sold + 1 WHERE id = ?");
        PreparedStatement note =
            connection.prepareStatement("INSERT INTO sale (item_id) VALUES (?)")) {
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      connection.setAutoCommit(false);
      while (!stopped) {
        int id = random.nextInt(ITEMS) + 1;
        try {
          for (PreparedStatement statement : List.of(count, note)) {
            statement.setInt(1, id);
            statement.executeUpdate();
          }
          connection.commit();
          sales++;
        } catch (SQLException e) {
          errors.add(e.toString());
          connection.rollback();
        }
        served.release();
      }
    }
    return sales;
  }
}
