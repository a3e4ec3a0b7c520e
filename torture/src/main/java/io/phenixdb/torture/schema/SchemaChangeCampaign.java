package io.phenixdb.torture.schema;

import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/** Changes a table at random and compares it with a {@link TableModel} after each step. */
public final class SchemaChangeCampaign implements Campaign {
  private static final int STEPS = 250;

  /** Every this many steps the data takes one of the ways through storage. */
  private static final int STEPS_BETWEEN_ROUND_TRIPS = 8;

  /** What must change no answer. */
  private enum RoundTrip {
    CHECKPOINT,
    REOPEN,
    COLD_TIER,
    RESTORE,
    RELOAD
  }

  @Override
  public String name() {
    return "schema-changes";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws SQLException {
    run(seed, STEPS, work, tally);
  }

  /** Runs a case of some steps, up to its first finding. */
  void run(long seed, int steps, Path work, Tally tally) throws SQLException {
    Random random = new Random(seed);
    TableModel model = new TableModel();
    List<RoundTrip> trips = new ArrayList<>();
    try (Subject database = new Subject(work)) {
      try {
        SchemaSteps statements = new SchemaSteps(random, database, model);
        statements.create();
        for (int step = 1; step <= steps; step++) {
          tally.count(statements.step());
          compare(database, model);
          if (step % STEPS_BETWEEN_ROUND_TRIPS == 0) {
            if (trips.isEmpty()) {
              trips.addAll(List.of(RoundTrip.values()));
              Collections.shuffle(trips, random);
            }
            take(trips.getLast(), database, model);
            tally.count(trips.removeLast().name().toLowerCase(Locale.ROOT).replace('_', ' '));
          }
        }
      } catch (SQLException | Subject.Mismatch e) {
        StringWriter trace = new StringWriter();
        e.printStackTrace(new PrintWriter(trace));
        tally.fail("WRONG", "seed " + seed + ": " + trace + "\nafter\n" + database.history());
      }
    }
  }

  private static void take(RoundTrip trip, Subject database, TableModel model) throws SQLException {
    String versions =
        "SELECT *, row_start, row_end FROM "
            + model.table
            + " FOR SYSTEM_TIME ALL ORDER BY 1, row_start";
    List<String> before = model.versioned ? database.rows(versions) : List.of();
    switch (trip) {
      case CHECKPOINT -> database.run("CHECKPOINT");
      case REOPEN -> database.reopen();
      case COLD_TIER -> database.run("ALTER TABLE " + model.table + " SET TIER COLD");
      case RESTORE -> database.backUpAndRestore();
      case RELOAD -> database.dumpAndReload();
    }
    compare(database, model);
    if (model.versioned) {
      database.require(versions, before);
    }
    database.require("CHECK DATABASE", List.of());
    database.require("SELECT * FROM sys.upkeep_failures", List.of());
  }

  private static void compare(Subject database, TableModel model) throws SQLException {
    for (Map.Entry<String, List<String>> answer : model.expected().entrySet()) {
      database.require(answer.getKey(), answer.getValue());
    }
  }
}
