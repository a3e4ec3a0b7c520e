package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;

/**
 * Blocks and procedures that end transactions. Their steps record everything that lasts for one
 * transaction: its start, its id, local settings, locks and the rows of a temporary table.
 */
final class RoutineTransactions implements Scenario {
  private static final String RECORD =
      """
      INSERT INTO seen SELECT step, now(), txid_current(), nullif(current_setting('app.mode', true), ''),
        (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()),
        (SELECT count(*) FROM scratch); step := step + 1;\
      """;

  @Override
  public void run(Trial trial) {
    Draw draw = trial.draw();
    trial.define(
        "CREATE TABLE seen (step int, began timestamptz, id bigint, mode text, locks bigint, kept bigint)");
    trial.define("CREATE TEMPORARY TABLE scratch (n int) ON COMMIT DELETE ROWS");
    trial.define(
        "CREATE PROCEDURE part(INOUT step int) LANGUAGE plpgsql AS $$BEGIN %s END$$"
            .formatted(steps(draw, "NULL;")));
    for (int i = 0; i < 4; i++) {
      trial.define("DELETE FROM seen");
      trial.define(
          "DO $$DECLARE step int := 1; BEGIN %s FOR i IN 1..2 LOOP %s END LOOP; %s END$$"
              .formatted(steps(draw, "CALL part(step);"), steps(draw, "CALL part(step);"), RECORD));
      String query =
          "SELECT step, dense_rank() OVER (ORDER BY began), dense_rank() OVER (ORDER BY id), mode, locks, kept FROM seen";
      trial.compare(query, query);
    }
  }

  private static String steps(Draw draw, String call) {
    return String.join(
        " ",
        draw.times(
            3,
            8,
            () ->
                draw.of(
                    RECORD,
                    RECORD,
                    call,
                    draw.of("COMMIT;", "COMMIT;", "ROLLBACK;"),
                    "PERFORM set_config('app.mode', step::text, true);",
                    "PERFORM pg_advisory_xact_lock(step);",
                    "INSERT INTO scratch VALUES (step);")));
  }
}
