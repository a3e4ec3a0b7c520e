package io.phenixdb.jdbc.value;

import java.sql.SQLException;
import java.util.List;

/** A cursor with random access to its rows, which form one block. Confined to a thread. */
public abstract class ScrollableRows extends RowCursor {
  ScrollableRows(List<ColumnType> types) {
    super(types);
  }

  /** How many rows there are. */
  public abstract int size();

  /**
   * Stands on a row.
   *
   * @param row from 0, or -1 to stand on none
   */
  public final void moveTo(int row) throws SQLException {
    restart(row);
    if (next() != row >= 0) {
      throw new IllegalStateException("row " + row + " of " + size());
    }
  }
}
