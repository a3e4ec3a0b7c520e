package io.phenixdb.planner.binder.time;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.apply;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.text;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.planner.binder.macro.TableArguments;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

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
      "write FORECAST(TABLE t, DESCRIPTOR(time), DESCRIPTOR(value), horizon), and after them as"
          + " needed season => INTERVAL '7' DAY, level => 0.95, key => DESCRIPTOR(device)";
  private static final BigDecimal DEFAULT_LEVEL = new BigDecimal("0.95");
  private static final List<Map.Entry<String, DataType>> COLUMNS =
      List.of(
          Map.entry("forecast", DataType.DOUBLE),
          Map.entry("lower_bound", DataType.DOUBLE),
          Map.entry("upper_bound", DataType.DOUBLE),
          Map.entry("naive", DataType.DOUBLE),
          Map.entry("beats_naive", DataType.BOOLEAN),
          Map.entry("forecast_error", DataType.DOUBLE),
          Map.entry("naive_error", DataType.DOUBLE),
          Map.entry("method", DataType.VARCHAR),
          Map.entry("season_steps", DataType.INTEGER));

  private Forecasts() {}

  /** The query that a call stands for. */
  public static SqlNode query(SqlCall call) {
    TableArguments arguments = new TableArguments(call, PARAMETERS, PARAMETERS, USAGE);
    SqlIdentifier time = arguments.column("TIMECOL");
    SelectBuilder points =
        select(columns("s", arguments.keys()))
            .item(
                call("$TIME_LIKE", member("time", DataType.BIGINT), name("s", "$last")),
                time.getSimple());
    COLUMNS.forEach(
        column -> points.item(member(column.getKey(), column.getValue()), column.getKey()));
    SqlNode elements =
        apply(
            SqlStdOperatorTable.COLLECTION_TABLE,
            call("json_array_elements", name("s", "$points")));
    return points
        .from(series(arguments, time), "s")
        .from(as(elements, "p", List.of("$point")))
        .build();
  }

  /** One row for each series, with its last time and its forecast. */
  private static SqlNode series(TableArguments arguments, SqlIdentifier time) {
    List<SqlNode> operands = new ArrayList<>();
    operands.add(call("array_agg", time));
    operands.add(call("array_agg", cast(arguments.column("VALUECOL"), DataType.DOUBLE)));
    operands.add(length(arguments.required("HORIZON")));
    operands.add(
        arguments.has("LEVEL")
            ? cast(arguments.required("LEVEL"), DataType.DOUBLE)
            : number(DEFAULT_LEVEL));
    if (arguments.has("SEASON")) {
      operands.add(length(arguments.required("SEASON")));
    }
    List<SqlNode> keys = names(arguments.keys());
    return select(keys)
        .item(call("max", time), "$last")
        .item(call("$FORECAST_ROWS", operands), "$points")
        .from(arguments.required("DATA"), "d")
        .groupBy(keys)
        .build();
  }

  /** A parameter counts steps. */
  private static SqlNode length(SqlNode given) {
    return given instanceof SqlDynamicParam ? cast(given, DataType.BIGINT) : given;
  }

  private static SqlNode member(String name, DataType type) {
    return cast(apply(FunctionOperator.FIELD_TEXT, name("p", "$point"), text(name)), type);
  }
}
