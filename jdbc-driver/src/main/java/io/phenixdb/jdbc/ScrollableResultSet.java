package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.value.BufferedRows;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.RowCursor;
import io.phenixdb.jdbc.value.ScrollableRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * A scroll-insensitive result set, which reads all rows into memory when it is created. Read only
 * unless it is an {@link UpdatableResultSet}. Confined to a thread.
 */
class ScrollableResultSet extends PhenixResultSet {
  private final ScrollableRows rows;

  /** From 1; 0 before the first row, size + 1 behind the last. */
  int current;

  /** A result set before the first of its rows, which its cursor holds too. */
  ScrollableResultSet(
      PhenixConnection connection,
      @Nullable ExecutingStatement owner,
      Meta.Signature signature,
      Execution.Rows result,
      ScrollableRows rows) {
    super(connection, owner, signature, result);
    this.rows = rows;
  }

  /** A result set without a statement. */
  static ResultSet over(PhenixConnection connection, ResultColumns columns, ScrollableRows rows) {
    return new ScrollableResultSet(
        connection,
        null,
        columns.signature("", List.of()),
        new Execution.Rows(columns, rows),
        rows);
  }

  /** What is left of a cursor, in memory. */
  static BufferedRows buffered(RowCursor cursor) throws SQLException {
    BufferedRows buffered = new BufferedRows(cursor.types());
    try {
      buffered.addAll(cursor);
    } catch (RuntimeException e) {
      throw Failures.translate(e);
    }
    return buffered;
  }

  /** Stands on a row, counted from 1; false before the first and behind the last. */
  boolean stand(long row) throws SQLException {
    checkOpen();
    current = (int) Math.max(0, Math.min(rows.size() + 1L, row));
    boolean onRow = current > 0 && current <= rows.size();
    rows.moveTo(onRow ? current - 1 : -1);
    return onRow;
  }

  @Override
  public boolean next() throws SQLException {
    return stand(current + 1L);
  }

  @Override
  public boolean previous() throws SQLException {
    return stand(current - 1L);
  }

  @Override
  public boolean first() throws SQLException {
    return stand(1);
  }

  @Override
  public boolean last() throws SQLException {
    return stand(rows.size());
  }

  @Override
  public void beforeFirst() throws SQLException {
    stand(0);
  }

  @Override
  public void afterLast() throws SQLException {
    stand(rows.size() + 1L);
  }

  @Override
  public boolean absolute(int row) throws SQLException {
    return stand(row >= 0 ? row : rows.size() + 1L + row);
  }

  @Override
  public boolean relative(int rowCount) throws SQLException {
    return stand((long) current + rowCount);
  }

  @Override
  public boolean isBeforeFirst() throws SQLException {
    checkOpen();
    return current == 0 && rows.size() > 0;
  }

  @Override
  public boolean isAfterLast() throws SQLException {
    checkOpen();
    return current > rows.size() && rows.size() > 0;
  }

  @Override
  public boolean isFirst() throws SQLException {
    checkOpen();
    return current == 1 && rows.size() > 0;
  }

  @Override
  public boolean isLast() throws SQLException {
    checkOpen();
    return current == rows.size() && current > 0;
  }

  @Override
  public int getRow() throws SQLException {
    checkOpen();
    return current <= rows.size() ? current : 0;
  }

  @Override
  public void setFetchDirection(int direction) throws SQLException {
    checkOpen();
    if (direction != ResultSet.FETCH_FORWARD
        && direction != ResultSet.FETCH_REVERSE
        && direction != ResultSet.FETCH_UNKNOWN) {
      throw SqlErrors.of("22023", direction + " is no fetch direction");
    }
  }

  @Override
  public int getType() throws SQLException {
    checkOpen();
    return ResultSet.TYPE_SCROLL_INSENSITIVE;
  }
}
