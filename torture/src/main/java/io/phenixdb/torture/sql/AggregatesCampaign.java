package io.phenixdb.torture.sql;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.SessionRows;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.disk.Crash;
import io.phenixdb.torture.disk.DiskHistory;
import io.phenixdb.torture.disk.SimulatedDisk;
import io.phenixdb.torture.sql.Readings.View;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;

/**
 * Sessions change the sources of continuous aggregates, and create and refresh these, in
 * transactions that overlap; the power fails in the middle of any of it. After each step the
 * session that took it must find in each view what its query gives.
 */
final class AggregatesCampaign implements Campaign {
  private static final int STEPS_A_CASE = 1_000;
  private static final int SESSIONS = 3;

  /** What a statement gets that has met another session's, or a row that is gone. */
  private static final Set<SqlState> LOST =
      Set.of(
          SqlState.SERIALIZATION_FAILURE,
          SqlState.DUPLICATE_TABLE,
          SqlState.UNDEFINED_TABLE,
          SqlState.FOREIGN_KEY_VIOLATION,
          SqlState.UNIQUE_VIOLATION);

  @Override
  public String name() {
    return "continuous-aggregates";
  }

  @Override
  public void run(long seed, Path work, Tally tally) {
    run(seed, STEPS_A_CASE, work, tally);
  }

  void run(long seed, int steps, Path work, Tally tally) {
    try (Case one = new Case(new Random(seed), work, tally)) {
      for (int step = 0; step < steps && tally.failed() == 0; step++) {
        one.step("seed " + seed + ", step " + step);
      }
    }
  }

  /** One database through its crashes. */
  private static final class Case implements AutoCloseable {
    private final Random random;
    private final Tally tally;
    private final Readings readings;
    private final DatabaseOptions options;
    private final List<Session> sessions = new ArrayList<>();
    private SimulatedDisk disk = SimulatedDisk.recording();
    private Database database;

    Case(Random random, Path work, Tally tally) {
      this.random = random;
      this.tally = tally;
      this.readings = new Readings(random);
      this.options =
          new DatabaseOptions(
              new StorageOptions(
                  work.resolve("db"),
                  true,
                  Durability.ON,
                  1,
                  1_024,
                  null,
                  false,
                  Clock.systemUTC()),
              DatabaseOptions.inMemory().memoryBytes());
      this.database = open();
      Readings.TABLES.forEach(sql -> SessionRows.of(sessions.getFirst(), sql));
    }

    private Database open() {
      Database opened =
          EmbeddedDatabase.over(
              DatabaseFiles.open(options.storage(), new DerivedIndexes(), disk), options);
      sessions.clear();
      for (int i = 0; i < SESSIONS; i++) {
        sessions.add(opened.connect("tester"));
      }
      sessions.getLast().setIsolation(IsolationLevel.SNAPSHOT);
      return opened;
    }

    void step(String place) {
      Session session = sessions.get(random.nextInt(SESSIONS));
      boolean crashes = random.nextInt(40) == 0;
      int before = crashes ? disk.history().size() : 0;
      List<String> statements = List.of();
      try {
        statements = crashes ? writing(session) : statements(session);
        statements.forEach(sql -> SessionRows.of(session, sql));
        tally.count(statements.getFirst().split(" ", 2)[0].toLowerCase(Locale.ROOT));
        if (!crashes) {
          compare(session, place + " after " + statements);
        }
      } catch (DatabaseException e) {
        if (!LOST.contains(e.state())) {
          throw new IllegalStateException(place + ": " + statements, e);
        }
        tally.count("conflicts");
        SessionRows.of(session, "ROLLBACK");
      }
      if (crashes) {
        crash(before);
        compare(sessions.getFirst(), place + " after a crash in " + statements);
      }
    }

    /** Something that reaches the disk. */
    private List<String> writing(Session session) {
      String sql = random.nextBoolean() ? readings.change() : upkeep(session);
      return session.inTransaction() ? List.of(sql, "COMMIT") : List.of(sql, "CHECKPOINT");
    }

    private List<String> statements(Session session) {
      int kind = random.nextInt(20);
      if (kind < 11) {
        return List.of(readings.change());
      } else if (kind < 16) {
        return List.of(upkeep(session));
      } else if (!session.inTransaction()) {
        return List.of(kind == 16 ? "CHECKPOINT" : "BEGIN");
      } else if (kind == 16) {
        return List.of(
            "SAVEPOINT s", readings.change(), upkeep(session), "ROLLBACK TO SAVEPOINT s");
      }
      return List.of(random.nextInt(5) == 0 ? "ROLLBACK" : "COMMIT");
    }

    /** Creates a view that is missing, or refreshes one. */
    private String upkeep(Session session) {
      List<View> present = present(session);
      for (View view : Readings.VIEWS) {
        if (!present.contains(view)) {
          return "CREATE MATERIALIZED VIEW IF NOT EXISTS %s REFRESH CONTINUOUS AS %s"
              .formatted(view.name(), view.query());
        }
      }
      String name = present.get(random.nextInt(present.size())).name();
      return switch (random.nextInt(30)) {
        case 0 -> "DROP MATERIALIZED VIEW " + name + " CASCADE";
        case 1 -> "REFRESH MATERIALIZED VIEW " + name + " WITH NO DATA";
        default -> "REFRESH MATERIALIZED VIEW " + name;
      };
    }

    private List<View> present(Session session) {
      List<String> names =
          SessionRows.of(session, "SELECT view_name FROM sys.continuous_aggregates");
      return Readings.VIEWS.stream().filter(view -> names.contains(view.name())).toList();
    }

    private void compare(Session session, String place) {
      for (View view : present(session)) {
        List<String> found = SessionRows.of(session, "SELECT * FROM " + view.name());
        List<String> expected = SessionRows.of(session, view.plain());
        tally.count("compared");
        if (!found.equals(expected)) {
          tally.fail(
              "WRONG",
              "%s: %s has %s in the place of %s"
                  .formatted(place, view.name(), others(found, expected), others(expected, found)));
        }
      }
    }

    private static List<String> others(List<String> rows, List<String> known) {
      List<String> others = new ArrayList<>(rows);
      known.forEach(others::remove);
      return others;
    }

    /** The power fails behind one of the disk's operations from a number on. */
    private void crash(int from) {
      DiskHistory history = disk.history();
      int at = random.nextInt(from, history.size() + 1);
      while (history.position() < at) {
        String unused = history.advance();
      }
      SimulatedDisk left =
          history.crashed(new Crash(Crash.Keep.SOME, Crash.Keep.SOME, 512), random, true);
      database.close();
      disk = left;
      database = open();
      tally.count("crashes");
    }

    @Override
    public void close() {
      database.close();
    }
  }
}
