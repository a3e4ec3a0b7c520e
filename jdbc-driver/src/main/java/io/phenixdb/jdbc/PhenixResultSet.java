package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.value.BufferedRows;
import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.jdbc.value.RowCursor;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.NClob;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.sql.Types;
import java.util.Calendar;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.avatica.Meta;
import org.apache.calcite.avatica.util.Cursor;
import org.jspecify.annotations.Nullable;

/**
 * A forward-only, read-only result set over a {@link RowCursor}: no row is boxed on the way from
 * the engine's column vectors to {@code getLong}. Confined to a thread.
 *
 * <p>It is an object of its own, no Avatica result set: that one makes a calendar, metadata and a
 * list of accessors for each execution, which costs more than looking a row up.
 */
class PhenixResultSet extends ReadingResultSet {
  private final PhenixConnection connection;
  private final @Nullable ExecutingStatement owner;
  private final RowCursor rows;
  private final Meta.Signature columns;
  private List<Cursor.Accessor> accessors;

  /** A copy of the current row, if {@link #isLast} has moved the cursor beyond it. */
  private @Nullable RowCursor held;

  private @Nullable Map<String, Integer> labels;
  private @Nullable ResultSetMetaData metadata;
  private long rowNumber;

  /** Negative until it is set. */
  private int fetchSize = -1;

  private boolean afterLast;
  private boolean closed;

  /** A result set before its first row; a null owner gets no callbacks. */
  PhenixResultSet(
      PhenixConnection connection,
      @Nullable ExecutingStatement owner,
      Meta.Signature signature,
      Execution.Rows result) {
    this.connection = connection;
    this.owner = owner;
    this.rows = result.cursor();
    this.columns = signature;
    rows.limitFields(owner == null ? 0 : owner.maxFieldBytes());
    rows.setArrayResults(connection.results);
    this.accessors = rows.accessors();
  }

  /** A result set without a statement. */
  static PhenixResultSet of(PhenixConnection connection, ResultColumns columns, RowCursor rows) {
    return new PhenixResultSet(
        connection, null, columns.signature("", List.of()), new Execution.Rows(columns, rows));
  }

  /** The rows that are read. */
  final RowCursor cursor() {
    return rows;
  }

  @Override
  @Nullable Calendar calendar() {
    return connection.foreignCalendar();
  }

  @Override
  final void checkOpen() throws SQLException {
    if (closed) {
      throw SqlErrors.closed("result set");
    }
  }

  @Override
  Cursor.Accessor accessor(int index) throws SQLException {
    checkOpen();
    if (index < 1 || index > accessors.size()) {
      throw SqlErrors.of(
          SqlErrors.INVALID_INDEX, "column " + index + " of a result that has " + accessors.size());
    }
    return accessors.get(index - 1);
  }

  /** The object of the class that metadata names. */
  @Override
  public @Nullable Object getObject(int index) throws SQLException {
    Cursor.Accessor accessor = accessor(index);
    int exact = columns.columns.get(index - 1).type.id;
    if (exact == Types.REF_CURSOR) {
      return RefCursors.fetch(connection, accessor.getString());
    }
    Class<?> registered = connection.extensions.dataType(columns.columns.get(index - 1).type.name);
    if (registered != null) {
      return super.getObject(index, registered);
    }
    return connection.reportedTypes().jdbcType(exact) == exact
        ? accessor.getObject()
        : accessor.getString();
  }

  @Override
  public <T> @Nullable T getObject(int index, Class<T> wanted) throws SQLException {
    if (wanted == Blob.class) {
      return wanted.cast(getBlob(index));
    }
    return wanted == Clob.class || wanted == NClob.class
        ? wanted.cast(getNClob(index))
        : super.getObject(index, wanted);
  }

  @Override
  public @Nullable Blob getBlob(int index) throws SQLException {
    return isOid(index) ? LargeObjects.blob(connection, getLong(index)) : super.getBlob(index);
  }

  @Override
  public @Nullable Clob getClob(int index) throws SQLException {
    return getNClob(index);
  }

  @Override
  public @Nullable NClob getNClob(int index) throws SQLException {
    return isOid(index) ? LargeObjects.clob(connection, getLong(index)) : super.getNClob(index);
  }

  /** Whether the current value of a column can name a large object. */
  private boolean isOid(int index) throws SQLException {
    Cursor.Accessor accessor = accessor(index);
    return columns.columns.get(index - 1).type.id == Types.BIGINT && accessor.getObject() != null;
  }

  @Override
  public boolean next() throws SQLException {
    checkOpen();
    try {
      if (held == null ? rows.next() : releaseHeld()) {
        rowNumber++;
        return true;
      }
    } catch (RuntimeException e) {
      throw Failures.translate(e);
    }
    afterLast = true;
    return false;
  }

  private boolean releaseHeld() {
    held = null;
    accessors = rows.accessors();
    return rows.onRow();
  }

  @Override
  public void close() throws SQLException {
    try {
      release();
    } catch (RuntimeException e) {
      throw Failures.translate(e);
    }
  }

  /** Closes it for Avatica's methods, which report errors unchecked. */
  final void release() {
    if (!closed) {
      closed = true;
      rows.close();
      if (owner != null) {
        owner.resultClosed();
      }
    }
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public @Nullable Statement getStatement() throws SQLException {
    checkOpen();
    return owner;
  }

  @Override
  public ResultSetMetaData getMetaData() throws SQLException {
    checkOpen();
    ResultSetMetaData known = metadata;
    if (known == null) {
      known = new PhenixResultSetMetaData(null, columns, connection.reportedTypes());
      metadata = known;
    }
    return known;
  }

  @Override
  public int getHoldability() throws SQLException {
    checkOpen();
    return owner == null ? connection.getHoldability() : owner.getResultSetHoldability();
  }

  @Override
  public void setFetchSize(int wanted) throws SQLException {
    checkOpen();
    fetchSize = StatementOutcome.checkedFetchSize(wanted);
  }

  @Override
  public int getFetchSize() throws SQLException {
    checkOpen();
    if (fetchSize >= 0) {
      return fetchSize;
    }
    return owner != null ? owner.getFetchSize() : 0;
  }

  private static SQLException forwardOnly() {
    return SqlErrors.unsupported("scrolling of a forward-only result set");
  }

  @Override
  public void beforeFirst() throws SQLException {
    throw forwardOnly();
  }

  @Override
  public void afterLast() throws SQLException {
    throw forwardOnly();
  }

  @Override
  public boolean first() throws SQLException {
    throw forwardOnly();
  }

  @Override
  public boolean last() throws SQLException {
    throw forwardOnly();
  }

  @Override
  public boolean absolute(int row) throws SQLException {
    throw forwardOnly();
  }

  @Override
  public boolean relative(int rowCount) throws SQLException {
    throw forwardOnly();
  }

  @Override
  public boolean previous() throws SQLException {
    throw forwardOnly();
  }

  @Override
  public boolean wasNull() throws SQLException {
    checkOpen();
    return (held == null ? rows : held).wasNull();
  }

  @Override
  public int findColumn(String label) throws SQLException {
    checkOpen();
    Map<String, Integer> known = labels;
    if (known == null) {
      known = new HashMap<>();
      for (int i = 0; i < columns.columns.size(); i++) {
        known.putIfAbsent(columns.columns.get(i).label.toLowerCase(Locale.ROOT), i + 1);
      }
      labels = known;
    }
    Integer index = label == null ? null : known.get(label.toLowerCase(Locale.ROOT));
    if (index == null) {
      throw SqlErrors.of("42703", "the result has no column '" + label + "'");
    }
    return index;
  }

  @Override
  public boolean isBeforeFirst() throws SQLException {
    checkOpen();
    return rowNumber == 0 && !afterLast && Failures.translating(rows::hasRows);
  }

  @Override
  public boolean isAfterLast() throws SQLException {
    checkOpen();
    return afterLast && rowNumber > 0;
  }

  @Override
  public boolean isFirst() throws SQLException {
    checkOpen();
    return rowNumber == 1 && !afterLast;
  }

  @Override
  public boolean isLast() throws SQLException {
    checkOpen();
    if (held == null && rows.onRow()) {
      RowCursor copy = BufferedRows.ofCurrentRow(rows);
      copy.limitFields(owner == null ? 0 : owner.maxFieldBytes());
      copy.setArrayResults(connection.results);
      Failures.translating(rows::next);
      held = copy;
      accessors = copy.accessors();
    }
    return held != null && !rows.onRow();
  }

  @Override
  public int getRow() throws SQLException {
    checkOpen();
    return afterLast ? 0 : (int) Math.min(Integer.MAX_VALUE, rowNumber);
  }

  @Override
  public void setFetchDirection(int direction) throws SQLException {
    checkOpen();
    if (direction != ResultSet.FETCH_FORWARD) {
      throw SqlErrors.unsupported("a fetch direction other than forward");
    }
  }

  @Override
  public int getFetchDirection() throws SQLException {
    checkOpen();
    return ResultSet.FETCH_FORWARD;
  }

  @Override
  public int getType() throws SQLException {
    checkOpen();
    return ResultSet.TYPE_FORWARD_ONLY;
  }

  @Override
  public int getConcurrency() throws SQLException {
    checkOpen();
    return ResultSet.CONCUR_READ_ONLY;
  }

  @Override
  public String getCursorName() throws SQLException {
    throw SqlErrors.unsupported("a cursor name");
  }

  @Override
  public @Nullable SQLWarning getWarnings() throws SQLException {
    checkOpen();
    return null;
  }

  @Override
  public void clearWarnings() throws SQLException {
    checkOpen();
  }

  @Override
  public boolean isWrapperFor(Class<?> wanted) {
    return wanted.isInstance(this);
  }

  @Override
  public <T> T unwrap(Class<T> wanted) throws SQLException {
    return Wrapping.unwrap(this, wanted);
  }

  /** All rows as objects, for what the driver asks itself; closes the result set. */
  List<@Nullable Object[]> drain() throws SQLException {
    try (this) {
      List<@Nullable Object[]> drained = new java.util.ArrayList<>();
      int width = columns.columns.size();
      while (next()) {
        @Nullable Object[] row = new @Nullable Object[width];
        for (int i = 0; i < width; i++) {
          row[i] = accessor(i + 1).getObject();
        }
        drained.add(row);
      }
      return drained;
    }
  }

  @Override
  SQLException readOnly() throws SQLException {

    Statement statement = getStatement();
    boolean wanted = statement != null && statement.getResultSetConcurrency() == CONCUR_UPDATABLE;
    String table = wanted && !columns.columns.isEmpty() ? getMetaData().getTableName(1) : "";
    return SqlErrors.of(
        SqlErrors.INVALID_STATE,
        table.isEmpty()
            ? "the result set is read only"
            : "No eligible primary or unique key found for table " + table + ".");
  }
}
