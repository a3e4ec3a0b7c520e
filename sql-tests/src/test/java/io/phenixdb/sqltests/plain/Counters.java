package io.phenixdb.sqltests.plain;

import io.phenixdb.sqltests.generator.Draw;
import java.util.ArrayList;
import java.util.List;

/** COUNTER_DELTA and COUNTER_RATE, against a join of each sample with the one before. */
final class Counters implements Scenario {
  @Override
  public void run(Trial trial) {
    Draw draw = trial.draw();
    String type = draw.of("integer", "bigint", "numeric(9, 2)", "numeric", "real", "float8");
    boolean hasNaN = type.matches("numeric|real|float8");
    Timeline times = Timeline.ofMoments(draw);
    trial.setZone(times.zone());
    trial.define(
        "CREATE TABLE sample (id int, port int, t %s, v %s)".formatted(times.type(), type));
    trial.distribute("sample", "id");
    List<String> rows = new ArrayList<>();
    for (int id = draw.number(5, 30); id > 0; id--) {
      String value = draw.number(0, 500) + (type.contains("int") ? "" : draw.of("", ".25", ".5"));
      rows.add(
          "(%s, %s, '%s', %s)"
              .formatted(
                  id,
                  draw.of("1", "2", "NULL"),
                  times.text(times.time(draw)),
                  draw.chance(80) ? value : hasNaN ? draw.of("NULL", "'NaN'") : "NULL"));
    }
    trial.change("INSERT INTO sample VALUES " + String.join(", ", rows));
    for (boolean partitioned : List.of(true, false)) {
      trial.compare(
          "SELECT id, counter_delta(v) OVER w, counter_rate(v, t) OVER w FROM sample WINDOW w AS (%s ORDER BY t, id)"
              .formatted(partitioned ? "PARTITION BY port" : ""),
          """
          SELECT id, delta, delta::float8 / nullif(extract(epoch FROM s.t) - extract(epoch FROM p.t), 0)::float8
          FROM sample s LEFT JOIN LATERAL (
              SELECT t, v FROM sample e WHERE (e.t, e.id) < (s.t, s.id) %s ORDER BY t DESC, id DESC LIMIT 1
            ) p ON TRUE,
            LATERAL (SELECT CASE WHEN 'NaN' IN (s.v::text, p.v::text) THEN NULL
              WHEN s.v >= p.v THEN s.v - p.v WHEN s.v < p.v THEN s.v END) step (delta)
          """
              .formatted(partitioned ? "AND e.port IS NOT DISTINCT FROM s.port" : ""));
    }
  }
}
