package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.command.time.BackgroundRefresh;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A database with readings whose clock the tests turn. */
abstract class AgingDatabase {
  static final String DAILY =
      "SELECT TIME_BUCKET('1 day', at) AS day, COUNT(*) AS n FROM reading GROUP BY 1";
  static final String EXPIRE =
      "ALTER TABLE reading SET TIERING ON (at) (HOT, DELETE AFTER INTERVAL '7' DAY)";
  static final String LOAD =
      "INSERT INTO reading SELECT now() - g * INTERVAL '1' DAY, g FROM generate_series(1, 100) AS s (g)";
  static final String LATE = "INSERT INTO reading VALUES (now() - INTERVAL '40' DAY, 0)";
  static final String REFRESH = "REFRESH MATERIALIZED VIEW daily";

  @TempDir Path folder;
  final TurnedClock clock = new TurnedClock();
  Database database;
  Session session;

  @BeforeEach
  void open() {
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(folder, true, Durability.OFF, 10, 4_096, null, false, clock),
                256L << 20));
    session = database.connect("me");
    run(session, "SET TIME ZONE 'UTC'");
  }

  @AfterEach
  void close() {
    database.close();
  }

  void reopen() {
    close();
    open();
  }

  /** Lets time pass, and then the aggregates refresh and the rules run. */
  void after(Duration time) {
    clock.now = clock.now.plus(time);
    var _ =
        new BackgroundRefresh(database.engine(), clock)
            .run(() -> database.connect(AccessControl.NO_USER), () -> false);
    run(session, "CHECKPOINT");
    assertEquals(List.of(), database.engine().upkeep().failures());
  }

  long number(String sql) {
    return ((Number) value(session, sql)).longValue();
  }

  void assertRefused(String sql) {
    assertState(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, () -> run(session, sql));
  }

  void createReadings(boolean sharded) {
    if (sharded) {
      run(session, "ALTER DATABASE ADD SHARDS 2");
    }
    run(
        session,
        "CREATE TABLE reading (at TIMESTAMPTZ, v INT)" + (sharded ? " DISTRIBUTED BY (v)" : ""));
  }
}
