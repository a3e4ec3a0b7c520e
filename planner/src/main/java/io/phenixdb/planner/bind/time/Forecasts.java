package io.phenixdb.planner.bind.time;

import io.phenixdb.planner.bind.macro.TableArguments;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;

/**
 * {@code FORECAST} in FROM, as a query that collects each series and takes its forecast apart.
 * Stateless.
 *
 * <pre>{@code
 * FORECAST(TABLE t PARTITION BY k, DESCRIPTOR(at), DESCRIPTOR(v), 24)
 *
 * SELECT s.k, (p ->> 'time') AS at, (p ->> 'forecast') AS forecast, ...
 * FROM (SELECT k, $FORECAST_ROWS(ARRAY_AGG(at), ARRAY_AGG(v), 24, 0.95) AS points
 *       FROM t GROUP BY k) AS s, JSON_ARRAY_ELEMENTS(s.points) AS p
 * }</pre>
 */
public final class Forecasts {
  private static final List<String> PARAMETERS =
      List.of("DATA", "TIMECOL", "VALUECOL", "HORIZON", "SEASON", "LEVEL", "KEY");

  private static final String USAGE =
      "write FORECAST(TABLE t, DESCRIPTOR(time), DESCRIPTOR(value), horizon), and behind them as"
          + " needed season => INTERVAL '7' DAY, level => 0.95, key => DESCRIPTOR(device)";

  private static final List<String> COLUMNS =
      List.of(
          member("forecast", "DOUBLE"),
          member("lower_bound", "DOUBLE"),
          member("upper_bound", "DOUBLE"),
          member("naive", "DOUBLE"),
          member("beats_naive", "BOOLEAN"),
          member("forecast_error", "DOUBLE"),
          member("naive_error", "DOUBLE"),
          member("method", "VARCHAR"),
          member("season_steps", "INTEGER"));

  private Forecasts() {}

  /** The query that a call stands for. */
  public static SqlNode query(SqlCall call) {
    TableArguments arguments = new TableArguments(call, PARAMETERS, PARAMETERS, USAGE);
    String time = arguments.column("TIMECOL");
    List<String> keys = arguments.keys();
    List<String> shown = new ArrayList<>(keys.stream().map(key -> "s." + key).toList());
    shown.add("\"$TIME_LIKE\"(CAST(p.\"$point\" ->> 'time' AS BIGINT), s.\"$last\") AS " + time);
    shown.addAll(COLUMNS);
    List<String> collected = new ArrayList<>(keys);
    collected.add("MAX(" + arguments.placedColumn("TIMECOL") + ") AS \"$last\"");
    collected.add(
        "\"$FORECAST_ROWS\"(ARRAY_AGG(%s), ARRAY_AGG(CAST(%s AS DOUBLE)), %s, %s%s) AS \"$points\""
            .formatted(
                time,
                arguments.placedColumn("VALUECOL"),
                length(arguments, "HORIZON"),
                arguments.has("LEVEL") ? "CAST(\"$LEVEL\" AS DOUBLE)" : "0.95",
                arguments.has("SEASON") ? ", " + length(arguments, "SEASON") : ""));
    return arguments.query(
        "SELECT "
            + String.join(", ", shown)
            + " FROM (SELECT "
            + String.join(", ", collected)
            + " FROM \"$DATA\" AS d"
            + (keys.isEmpty() ? "" : " GROUP BY " + String.join(", ", keys))
            + ") AS s, JSON_ARRAY_ELEMENTS(s.\"$points\") AS p (\"$point\")");
  }

  /** A parameter counts steps. */
  private static String length(TableArguments arguments, String name) {
    String place = "\"$" + name + '"';
    return arguments.required(name) instanceof SqlDynamicParam
        ? "CAST(" + place + " AS BIGINT)"
        : place;
  }

  private static String member(String name, String type) {
    return "CAST(p.\"$point\" ->> '" + name + "' AS " + type + ") AS \"" + name + '"';
  }
}
