package io.phenixdb.planner.binder.time;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.integers;
import static io.phenixdb.planner.syntax.Trees.less;
import static io.phenixdb.planner.syntax.Trees.minus;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.names;
import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.over;
import static io.phenixdb.planner.syntax.Trees.plus;
import static io.phenixdb.planner.syntax.Trees.text;
import static io.phenixdb.planner.syntax.Trees.times;
import static io.phenixdb.planner.syntax.Trees.when;

import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.binder.macro.TableArguments;
import io.phenixdb.planner.binder.macro.TableNames;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserUtil;

/**
 * {@code TUMBLE}, {@code HOP} and {@code SESSION} in FROM: the rows of a table with the windows of
 * time that they fall into, as a query over the table. Confined to one call.
 *
 * <pre>{@code
 * TUMBLE(TABLE t, DESCRIPTOR(at), size)
 *
 * SELECT t.*, TIME_BUCKET(size, at) AS window_start, TIME_BUCKET(size, at) + size AS window_end FROM t
 * }</pre>
 */
public final class TimeWindows {
  private static final int MAX_WINDOWS = 1_000;

  /** A Monday at midnight, from which buckets also count without an origin. */
  private static final String ORIGIN = "2001-01-01 00:00:00";

  private static final Map<String, List<String>> PARAMETERS =
      Map.of(
          "TUMBLE", List.of("DATA", "TIMECOL", "SIZE", "OFFSET"),
          "HOP", List.of("DATA", "TIMECOL", "SLIDE", "SIZE", "OFFSET"),
          "SESSION", List.of("DATA", "TIMECOL", "KEY", "SIZE"));

  private static final String USAGE =
      "write TUMBLE(TABLE t, DESCRIPTOR(time), size), HOP(TABLE t, DESCRIPTOR(time), slide, size)"
          + " or SESSION(TABLE t PARTITION BY key, DESCRIPTOR(time), gap)";

  private final SqlCall call;
  private final TableArguments arguments;
  private final List<String> columns;
  private final SqlIdentifier time;

  private TimeWindows(SqlCall call, TableNames tables) {
    this.call = call;
    List<String> names =
        Objects.requireNonNull(
            PARAMETERS.get(call.getOperator().getName().toUpperCase(Locale.ROOT)));
    // SESSION may leave its keys out.
    boolean keyless = call.operandCount() < names.size();
    List<String> places = names.stream().filter(name -> !keyless || !name.equals("KEY")).toList();
    this.arguments = new TableArguments(call, places, names, USAGE);
    this.time = arguments.column("TIMECOL");
    this.columns = tables.columns(CopyingShuttle.copy(arguments.required("DATA")));
  }

  /** The query that a call stands for. */
  public static SqlNode query(SqlCall call, TableNames tables) {
    TimeWindows windows = new TimeWindows(call, tables);
    return switch (call.getOperator().getName().toUpperCase(Locale.ROOT)) {
      case "TUMBLE" -> windows.tumbling();
      case "HOP" -> windows.hopping();
      default -> windows.sessions();
    };
  }

  private SqlNode bucket(String width) {
    List<SqlNode> operands = new ArrayList<>(List.of(arguments.required(width), time));
    if (arguments.has("OFFSET")) {
      operands.add(plus(cast(text(ORIGIN), DataType.TIMESTAMP), arguments.required("OFFSET")));
    }
    return call("time_bucket", operands);
  }

  /** The table's columns and the bounds of a window, which ends one size after a time. */
  private SelectBuilder withWindow(String alias, SqlNode start, SqlNode last) {
    return select(columns(alias, columns))
        .item(start, "window_start")
        .item(plus(last, arguments.required("SIZE")), "window_end");
  }

  private SqlNode tumbling() {
    return withWindow("d", bucket("SIZE"), bucket("SIZE"))
        .from(arguments.required("DATA"), "d")
        .build();
  }

  /** The last window that a row falls into, and those before it that reach as far. */
  private SqlNode hopping() {
    double slide = length(arguments.required("SLIDE"));
    double windows = Math.ceil(length(arguments.required("SIZE")) / slide);
    if (!(windows >= 1 && windows <= MAX_WINDOWS)) {
      throw StatementErrors.at(
          call,
          SqlState.INVALID_ARGUMENT,
          "a row can fall into 1 to "
              + MAX_WINDOWS
              + " windows of HOP: make SLIDE longer than 0,"
              + " and SIZE not much longer than that");
    }
    SqlNode earlier = times(name("k", "$i"), arguments.required("SLIDE"));
    SqlNode candidates =
        select(columns("d", columns))
            .item(minus(bucket("SLIDE"), earlier), "$start")
            .from(arguments.required("DATA"), "d")
            .from(as(integers(0, (int) windows - 1), "k", List.of("$i")))
            .build();
    SqlNode start = name("h", "$start");
    return withWindow("h", start, start)
        .from(candidates, "h")
        .where(less(time, plus(start, arguments.required("SIZE"))))
        .build();
  }

  /** Milliseconds, where a month has 30 days. */
  private static double length(SqlNode interval) {
    if (!(interval instanceof SqlIntervalLiteral literal)) {
      throw StatementErrors.unsupported(
          interval, "HOP takes interval literals", "write INTERVAL '5' MINUTE");
    }
    SqlIntervalLiteral.IntervalValue value =
        literal.getValueAs(SqlIntervalLiteral.IntervalValue.class);
    return value.getIntervalQualifier().isYearMonth()
        ? SqlParserUtil.intervalToMonths(value) * 30.0 * 86_400_000
        : SqlParserUtil.intervalToMillis(value);
  }

  /** A session ends where nothing comes for the time of the gap. */
  private SqlNode sessions() {
    List<SqlNode> keys = names(arguments.keys());
    SqlNode previous = over(call("lag", time), keys, List.of(time));
    SqlNode continues = less(time, plus(previous, arguments.required("SIZE")));
    SqlNode marked =
        select(columns("d", columns))
            .item(when(continues, number(0), number(1)), "$new")
            .from(arguments.required("DATA"), "d")
            .build();
    SqlNode numbered =
        select(columns("n", columns))
            .item(over(call("sum", name("$new")), keys, List.of(time)), "$session")
            .from(marked, "n")
            .build();
    List<SqlNode> session = new ArrayList<>(keys);
    session.add(name("$session"));
    return withWindow(
            "s",
            over(call("min", time), session, List.of()),
            over(call("max", time), session, List.of()))
        .from(numbered, "s")
        .build();
  }
}
