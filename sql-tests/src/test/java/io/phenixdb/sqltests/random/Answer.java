package io.phenixdb.sqltests.random;

import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A database's result for a query.
 *
 * @param rows the rows as texts, sorted; at most {@link #ROWS_LIMIT} and one more
 * @param error SQLSTATE and message, when there was no result
 */
record Answer(List<String> rows, @Nullable String error) {
  /** Longer results are not compared. */
  static final int ROWS_LIMIT = 5_000;

  Answer {
    rows = List.copyOf(rows);
  }

  /** Something that gives rows. */
  interface Question {
    ResultSet ask() throws SQLException;
  }

  static Answer of(PreparedStatement statement) {
    return of(statement::executeQuery);
  }

  /** Asks and reads all rows. */
  static Answer of(Question question) {
    List<String> rows = new ArrayList<>();
    try (ResultSet result = question.ask()) {
      int width = result.getMetaData().getColumnCount();
      StringBuilder row = new StringBuilder();
      while (rows.size() <= ROWS_LIMIT && result.next()) {
        row.setLength(0);
        for (int i = 1; i <= width; i++) {
          row.append(i == 1 ? "" : "|").append(text(result.getObject(i)));
        }
        rows.add(row.toString());
      }
    } catch (SQLException e) {
      return failed(e);
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      return new Answer(List.of(), "XX000 the driver threw " + e);
    }
    Collections.sort(rows);
    return new Answer(rows, null);
  }

  static Answer failed(SQLException e) {
    return new Answer(List.of(), e.getSQLState() + " " + e.getMessage());
  }

  /** An error that no statement may give. */
  boolean isInternalError() {
    return error != null && error.startsWith("XX");
  }

  /** An error that depends on the rows, so that another plan may not meet it. */
  boolean isDataError() {
    return error != null && error.startsWith("22");
  }

  /** Whether the statement was broken off because it took too long. */
  boolean isTimeout() {
    return error != null && error.startsWith("57014");
  }

  boolean isTooLong() {
    return rows.size() > ROWS_LIMIT;
  }

  /** Says how this answer differs from the right one, or null when both say the same. */
  @Nullable String differenceFrom(Answer expected) {
    if (error != null && expected.error != null && !isInternalError()) {
      return null;
    }
    if (error != null || expected.error != null) {
      return "error " + error + ", expected " + expected.error;
    }
    if (rows.equals(expected.rows)) {
      return null;
    }
    List<String> missing = new ArrayList<>(expected.rows);
    rows.forEach(missing::remove);
    List<String> extra = new ArrayList<>(rows);
    expected.rows.forEach(extra::remove);
    return rows.size()
        + " rows, expected "
        + expected.rows.size()
        + "; missing "
        + missing.subList(0, Math.min(3, missing.size()))
        + ", too many "
        + extra.subList(0, Math.min(3, extra.size()));
  }

  private static String text(@Nullable Object value) {
    return switch (value) {
      case null -> "NULL";
      case Double number when number.isNaN() || number.isInfinite() -> number.toString();
      case Double number -> BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
      case BigDecimal number -> number.stripTrailingZeros().toPlainString();
      case Number number -> number.toString();
      default -> "'" + value + "'";
    };
  }
}
