package io.phenixdb.planner.bind.time;

import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.bind.macro.TableArguments;
import io.phenixdb.planner.bind.macro.TableNames;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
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
  private final String time;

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
    String text =
        switch (call.getOperator().getName().toUpperCase(Locale.ROOT)) {
          case "TUMBLE" -> windows.tumbling();
          case "HOP" -> windows.hopping();
          default -> windows.sessions();
        };
    return windows.arguments.query(text);
  }

  /** The table's columns, of a row with an alias. */
  private String all(String alias) {
    return columns.stream()
        .map(column -> alias + '.' + Identifiers.text(column))
        .collect(Collectors.joining(", "));
  }

  private String bucket(String width) {
    // A Monday at midnight, from which buckets count without an origin, too.
    String origin =
        arguments.has("OFFSET") ? ", TIMESTAMP '2001-01-01 00:00:00' + \"$OFFSET\"" : "";
    return "TIME_BUCKET(\"$" + width + "\", d." + time + origin + ")";
  }

  private String tumbling() {
    SqlNode unused = arguments.required("SIZE");
    return "SELECT "
        + all("d")
        + ", "
        + bucket("SIZE")
        + " AS window_start, "
        + bucket("SIZE")
        + " + \"$SIZE\" AS window_end FROM \"$DATA\" AS d";
  }

  /** The last window that a row falls into, and those before it that reach as far. */
  private String hopping() {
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
    String numbers =
        IntStream.range(0, (int) windows)
            .mapToObj(number -> "(" + number + ")")
            .collect(Collectors.joining(", "));
    return "SELECT "
        + all("h")
        + ", h.\"$start\" AS window_start, h.\"$start\" + \"$SIZE\" AS window_end FROM (SELECT "
        + all("d")
        + ", "
        + bucket("SLIDE")
        + " - k.\"$i\" * \"$SLIDE\" AS \"$start\" FROM \"$DATA\" AS d CROSS JOIN (VALUES "
        + numbers
        + ") AS k (\"$i\")) AS h WHERE h."
        + time
        + " < h.\"$start\" + \"$SIZE\"";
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
  private String sessions() {
    SqlNode unused = arguments.required("SIZE");
    List<String> keys = arguments.keys();
    String by = keys.isEmpty() ? "" : "PARTITION BY " + String.join(", ", keys) + ' ';
    String session =
        " OVER (PARTITION BY "
            + keys.stream().map(key -> key + ", ").collect(Collectors.joining())
            + "\"$session\")";
    return "SELECT "
        + all("s")
        + ", MIN("
        + time
        + ")"
        + session
        + " AS window_start, MAX("
        + time
        + ")"
        + session
        + " + \"$SIZE\" AS window_end FROM (SELECT "
        + all("n")
        + ", SUM(\"$new\") OVER ("
        + by
        + "ORDER BY "
        + time
        + ") AS \"$session\" FROM (SELECT "
        + all("d")
        + ", CASE WHEN "
        + time
        + " < LAG("
        + time
        + ") OVER ("
        + by
        + "ORDER BY "
        + time
        + ") + \"$SIZE\" THEN 0 ELSE 1 END AS \"$new\" FROM \"$DATA\" AS d) AS n) AS s";
  }
}
