package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.spi.Execution;
import io.phenixdb.jdbc.value.BufferedRows;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import org.apache.calcite.avatica.Meta;
import org.jspecify.annotations.Nullable;

/**
 * A scrollable result set whose rows can be changed: each change is a statement that finds the row
 * by a key. A changed row shows what the table holds then, a deleted one is gone from the result.
 * An inserted one is appended. Confined to a thread.
 */
final class UpdatableResultSet extends ScrollableResultSet {
  private final PhenixConnection connection;
  private final UpdatableTable table;
  private final BufferedRows rows;

  /** New values of the current row or of the one to insert, by their positions from 0. */
  private final Map<Integer, NewValue> changes = new TreeMap<>();

  /** Where the result set stood before it went to the row to insert; -1 when it is not there. */
  private int left = -1;

  UpdatableResultSet(
      PhenixConnection connection,
      @Nullable ExecutingStatement owner,
      Meta.Signature signature,
      Execution.Rows result,
      BufferedRows rows,
      UpdatableTable table) {
    super(connection, owner, signature, result, rows);
    this.connection = connection;
    this.table = table;
    this.rows = rows;
  }

  @Override
  public int getConcurrency() throws SQLException {
    checkOpen();
    return ResultSet.CONCUR_UPDATABLE;
  }

  /** Leaving a row forgets what was not written. */
  @Override
  boolean stand(long row) throws SQLException {
    changes.clear();
    left = -1;
    return super.stand(row);
  }

  @Override
  void change(int index, NewValue value) throws SQLException {
    accessor(index);
    if (left < 0) {
      requireRow();
    }
    if (table.columns().get(index - 1) == null) {
      throw SqlErrors.of(
          "42809", "column " + index + " is computed: " + table.name() + " has no such column");
    }
    changes.put(index - 1, value);
  }

  private void requireRow() throws SQLException {
    checkOpen();
    if (left >= 0 || current < 1 || current > rows.size()) {
      throw SqlErrors.of(
          SqlErrors.INVALID_STATE, "the result set is not positioned on a row of the table");
    }
  }

  @Override
  public void updateRow() throws SQLException {
    requireRow();
    if (!changes.isEmpty()) {
      readBack(table.update(changes.keySet()));
      changes.clear();
    }
  }

  @Override
  public void refreshRow() throws SQLException {
    requireRow();
    changes.clear();
    readBack(table.select());
  }

  /** Runs a statement that returns the current row as it is in the table, and shows that. */
  private void readBack(String sql) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bindKey(statement, bindChanges(statement));
      try (PhenixResultSet found = (PhenixResultSet) statement.executeQuery()) {
        if (!found.next()) {
          throw gone();
        }
        rows.replace(current - 1, table.stored(), found.cursor());
      }
    }
  }

  @Override
  public void deleteRow() throws SQLException {
    requireRow();
    try (PreparedStatement statement = connection.prepareStatement(table.delete())) {
      bindKey(statement, 0);
      if (statement.executeLargeUpdate() == 0) {
        throw gone();
      }
    }
    rows.remove(current - 1);
    stand(current - 1L);
  }

  private static SQLException gone() {
    return SqlErrors.of(
        SqlErrors.INVALID_STATE,
        "the row is not in the table any more: it was deleted, or its key was changed");
  }

  @Override
  public void insertRow() throws SQLException {
    checkOpen();
    if (left < 0) {
      throw SqlErrors.of(SqlErrors.INVALID_STATE, "call moveToInsertRow first");
    }

    try (PreparedStatement statement =
        connection.prepareStatement(table.insert(changes.keySet()) + table.returning())) {
      bindChanges(statement);
      if (statement.execute()) {
        PhenixResultSet inserted = (PhenixResultSet) statement.getResultSet();
        while (inserted.next()) {
          rows.add(table.stored(), inserted.cursor());
          rows.moveTo(rows.size() - 1); // The getters read it.
        }
      }
    }
    changes.clear();
  }

  private int bindChanges(PreparedStatement statement) throws SQLException {
    int parameter = 0;
    for (NewValue value : changes.values()) {
      value.bind(statement, ++parameter);
    }
    return parameter;
  }

  private void bindKey(PreparedStatement statement, int before) throws SQLException {
    int parameter = before;
    for (int column : table.key()) {
      statement.setObject(++parameter, accessor(column + 1).getObject());
    }
  }

  @Override
  public void cancelRowUpdates() throws SQLException {
    requireRow();
    changes.clear();
  }

  @Override
  public void moveToInsertRow() throws SQLException {
    checkOpen();
    int from = left < 0 ? current : left;
    stand(0);
    left = from;
  }

  @Override
  public void moveToCurrentRow() throws SQLException {
    checkOpen();
    if (left >= 0) {
      stand(left);
    }
  }
}
