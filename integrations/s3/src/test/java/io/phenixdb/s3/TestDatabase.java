package io.phenixdb.s3;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** A database whose upkeep runs when a test says so, and a session on it. */
final class TestDatabase implements AutoCloseable {
  private static final JavaValues VALUES = new JavaValues(ZoneOffset.UTC);

  private final Database database;
  private final Session session;

  private TestDatabase(Database database) {
    this.database = database;
    this.session = database.connect("me");
  }

  /** Opens a directory; a new one is told where the store is. */
  static TestDatabase open(Path directory, TestStore store) throws IOException {
    return open(directory, store.endpoint(), 1, false);
  }

  /** The same with a mock of services. */
  static TestDatabase open(Path directory, ServiceMock store) throws IOException {
    return open(directory, store.endpoint(), 60, false);
  }

  /** The same with the threads that a database has usually, and patience. */
  static TestDatabase openWithThreads(Path directory, TestStore store) throws IOException {
    return open(directory, store.endpoint(), 60, true);
  }

  private static TestDatabase open(
      Path directory, String endpoint, int timeoutSeconds, boolean background) throws IOException {
    Path settings = directory.resolve("settings.properties");
    if (!Files.exists(settings)) {
      Files.createDirectories(directory);
      Files.writeString(
          settings,
          "s3_endpoint = " + endpoint + "\ns3_timeout_seconds = " + timeoutSeconds + "\n");
    }
    return open(directory, background, Clock.systemUTC());
  }

  /** Opens a directory again, as if some time had passed. */
  static TestDatabase openLater(Path directory, Duration passed) {
    return open(directory, false, Clock.offset(Clock.systemUTC(), passed));
  }

  private static TestDatabase open(Path directory, boolean background, Clock clock) {
    return new TestDatabase(
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(
                    directory, true, Durability.ON, 10, 8_192, null, background, clock),
                64L << 20)));
  }

  /** Opens a directory for reading alone. */
  static TestDatabase read(Path directory) {
    return new TestDatabase(
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(
                    directory,
                    false,
                    Durability.ON,
                    10,
                    8_192,
                    null,
                    false,
                    Clock.systemUTC(),
                    OperationOptions.defaults(),
                    HotMemory.standard(),
                    true),
                64L << 20)));
  }

  /** Runs a statement and returns its rows. */
  List<List<Object>> rows(String sql) {
    try (PreparedStatement statement = session.prepare(sql);
        Result result = statement.execute(List.of(), 0, 0)) {
      List<List<Object>> rows = new ArrayList<>();
      for (Batch batch = result.next(); batch != null; batch = result.next()) {
        for (int row = 0; row < batch.size(); row++) {
          List<Object> values = new ArrayList<>();
          for (int column = 0; column < batch.width(); column++) {
            values.add(VALUES.toJava(batch.column(column), row));
          }
          rows.add(values);
        }
      }
      return rows;
    }
  }

  /** Runs statements. */
  void run(String... statements) {
    for (String sql : statements) {
      var unused = rows(sql);
    }
  }

  /** The only value of the only row. */
  Object value(String sql) {
    return rows(sql).getFirst().getFirst();
  }

  /** The error of a statement. */
  DatabaseException fails(String sql) {
    return assertThrows(DatabaseException.class, () -> rows(sql), sql);
  }

  Database database() {
    return database;
  }

  @Override
  public void close() {
    session.close();
    database.close();
  }
}
