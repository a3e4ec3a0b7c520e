package io.phenixdb.migration.source;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.KeyRange;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.RowSink;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.util.List;

/**
 * Readers that all see the same state of a source.
 *
 * @param position of that state in the change log, or {@link #NO_POSITION}
 */
public record Snapshot(List<Reader> readers, long position) implements AutoCloseable {
  public static final long NO_POSITION = -1;

  /** One connection in the snapshot. Confined to one thread. */
  public interface Reader extends AutoCloseable {
    /** The approximate number of rows. */
    long estimateRows(Table table) throws SQLException;

    /** The smallest and the largest value of a column, which are NULL in an empty table. */
    Row bounds(Table table, Column column) throws SQLException;

    void read(Table table, KeyRange range, RowSink sink) throws SQLException;

    /** The independent view of the same snapshot. */
    Audit audit();

    @Override
    void close();
  }

  @Override
  public void close() {
    readers.forEach(Reader::close);
  }
}
