package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An automatic index fails no transaction that began before it. */
@Tag("long")
class TuningBesideTransactionsTest {
  private static void readUntil(Session session, String outcome) {
    while (rows(session, "SELECT 1 FROM sys.decisions WHERE outcome IN " + outcome).isEmpty()) {
      run(session, "SELECT id FROM t WHERE lower(mail) = 'm7'");
    }
  }

  @ParameterizedTest
  @CsvSource({"REPEATABLE READ, false", "REPEATABLE READ, true", "SERIALIZABLE, false"})
  void theIndexWaitsForTheTransaction(String level, boolean sharded) {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session writer = database.connect("");
        Session other = database.connect("")) {
      if (sharded) {
        run(other, "ALTER DATABASE ADD SHARDS 1");
      }
      run(
          other,
          "CREATE TABLE t (id INT PRIMARY KEY, mail TEXT)"
              + (sharded ? " DISTRIBUTED BY (id)" : ""));
      run(other, "INSERT INTO t SELECT i, 'M' || i FROM generate_series(1, 5000) i");
      run(writer, "BEGIN ISOLATION LEVEL " + level);
      run(writer, "SELECT mail FROM t WHERE id = 1");
      run(other, "UPDATE t SET mail = 'moved' WHERE id = 2");
      run(other, "ALTER SYSTEM SET auto_tune = on");
      readUntil(other, "('trying', 'failed')");

      run(writer, "UPDATE t SET mail = 'M7' WHERE id = 1");
      run(writer, "COMMIT");
      readUntil(other, "('trying')");
      assertEquals(2, rows(other, "SELECT id FROM t WHERE lower(mail) = 'm7'").size());
    }
  }
}
