package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.sqltests.plain.Constant.Place;

/** TIME_BUCKET of columns and constants, in select lists, conditions and keys. */
final class TimeBuckets implements Scenario {
  @Override
  public void run(Trial trial) {
    Draw draw = trial.draw();
    Timeline times = Timeline.any(draw);
    var _ = new Readings(trial, times, true);
    if (draw.chance(40)) {
      trial.maintain();
    }
    for (int i = 0; i < 12; i++) {
      Bucketing buckets = Bucketing.any(times, draw);
      Constant time = times.constant(times.time(draw));
      boolean ofConstant = draw.chance(15);
      String query =
          draw.of(
              "SELECT id, # FROM reading",
              "SELECT #, count(*) FROM reading GROUP BY 1",
              "SELECT id FROM reading WHERE # " + draw.of("<", "<=", ">=", ">") + time.plain(),
              "SELECT max(#) FROM reading WHERE id % 3 = 0",
              "SELECT # FROM reading ORDER BY 1 " + draw.of("", "DESC") + " LIMIT 3");
      String operand = ofConstant ? time.typed(draw, Place.STATEMENT) : "t";
      trial.compare(
          query.replace("#", buckets.call(operand, draw, Place.STATEMENT)),
          query.replace("#", buckets.plain(ofConstant ? time.plain() : "t")));
    }
  }
}
