package io.phenixdb.executor.database;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A database in a directory without background work, with small segments and a clock of its own.
 */
final class ClockedDatabase implements AutoCloseable {
  static final int SEGMENT_ROWS = 1_024;

  final TurnedClock clock = new TurnedClock();
  private final Path directory;
  Database database;
  Session session;

  ClockedDatabase(Path directory) {
    this.directory = directory;
    open();
  }

  private void open() {
    StorageOptions storage =
        new StorageOptions(directory, true, Durability.OFF, 10, SEGMENT_ROWS, null, false, clock);
    database = EmbeddedDatabase.open(new DatabaseOptions(storage, 64L << 20));
    session = database.connect("");
  }

  void reopen() {
    close();
    open();
  }

  void pass(Duration time) {
    clock.now = clock.now.plus(time);
  }

  void execute(String... statements) {
    for (String sql : statements) {
      Sessions.run(session, sql);
    }
  }

  List<List<Object>> query(String sql) {
    return Sessions.rows(session, sql);
  }

  double number(String sql) {
    return ((Number) Sessions.value(session, sql)).doubleValue();
  }

  @Override
  public void close() {
    database.close();
  }
}
