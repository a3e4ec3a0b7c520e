package io.phenixdb.benchmarks.forecast;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.forecast.LabelledSeries.Reading;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** One series in a table, and the statements that are judged on it. Drops its tables on closing. */
final class SeriesTrial implements AutoCloseable {
  private static final int MAX_WEEKS = 8;

  private static final String WEEK =
      """
      SELECT COUNT(*), SUM(ABS(f.forecast - later.v)), SUM(ABS(week_before.v - later.v)),
             COUNT(*) FILTER (WHERE later.v BETWEEN f.lower_bound AND f.upper_bound),
             BOOL_OR(f.beats_naive)
      FROM FORECAST((SELECT * FROM hourly WHERE at < ?), DESCRIPTOR(at), DESCRIPTOR(v),
                    INTERVAL '7' DAY) AS f
      JOIN hourly AS later ON later.at = f.at
      JOIN hourly AS week_before ON week_before.at = f.at - INTERVAL '7' DAY
      """;

  private final Connection connection;
  private final LabelledSeries series;

  /**
   * A week that was held back.
   *
   * @param hours that have a value, as they had a week before
   * @param errors the sum of the absolute errors of FORECAST
   * @param naiveErrors that of "same as last week"
   * @param covered hours within the interval
   * @param promised whether FORECAST said beforehand that it beats its naive forecast
   */
  record Week(int hours, double errors, double naiveErrors, int covered, boolean promised) {}

  SeriesTrial(Connection connection, LabelledSeries series) throws SQLException {
    this.connection = connection;
    this.series = series;
    execute("CREATE TABLE reading (line INT, at TIMESTAMP, v DOUBLE)");
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO reading VALUES (?, ?, ?)")) {
      int line = 0;
      for (Reading reading : series.readings()) {
        insert.setInt(1, line++);
        insert.setObject(2, reading.time());
        insert.setDouble(3, reading.value());
        insert.addBatch();
      }
      insert.executeBatch();
    }
    execute(
        "CREATE TABLE hourly AS SELECT TIME_BUCKET(INTERVAL '1' HOUR, at) AS at, AVG(v) AS v"
            + " FROM reading GROUP BY 1");
  }

  /** The score of the rows for which a condition with window functions holds. */
  NabScore alarms(String condition) throws SQLException {
    List<Integer> alarms = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT line FROM reading QUALIFY " + condition)) {
      while (rows.next()) {
        alarms.add(rows.getInt(1));
      }
    }
    List<NabScore.Rows> windows =
        series.windows().stream()
            .map(window -> new NabScore.Rows(line(window.first()), line(window.last())))
            .toList();
    return NabScore.of(series.readings().size(), windows, alarms);
  }

  private int line(LocalDateTime time) {
    int line = series.readings().stream().map(Reading::time).toList().indexOf(time);
    if (line < 0) {
      throw new IllegalStateException(series.name() + " has no row at " + time + ", as labelled");
    }
    return line;
  }

  /**
   * The last weeks that have a week before them, each forecast by the hour from the earlier data.
   */
  List<Week> weeks() throws SQLException {
    LocalDateTime first = series.readings().getFirst().time();
    LocalDateTime end =
        series.readings().getLast().time().truncatedTo(ChronoUnit.HOURS).plusHours(1);
    List<Week> weeks = new ArrayList<>();
    try (PreparedStatement query = connection.prepareStatement(WEEK)) {
      for (int back = 1; back <= MAX_WEEKS && end.minusWeeks(back + 1).isAfter(first); back++) {
        query.setObject(1, end.minusWeeks(back));
        try (ResultSet row = query.executeQuery()) {
          if (row.next() && row.getInt(1) > 0) {
            weeks.add(
                new Week(
                    row.getInt(1),
                    row.getDouble(2),
                    row.getDouble(3),
                    row.getInt(4),
                    row.getBoolean(5)));
          }
        }
      }
    }
    return weeks;
  }

  private void execute(String sql) throws SQLException {
    SqlEngine.execute(connection, sql);
  }

  @Override
  public void close() throws SQLException {
    execute("DROP TABLE reading");
    execute("DROP TABLE hourly");
  }
}
