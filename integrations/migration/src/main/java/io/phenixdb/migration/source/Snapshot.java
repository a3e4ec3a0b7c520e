package io.phenixdb.migration.source;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.KeyRange;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.RowSink;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Readers that all see the same state of a source.
 *
 * @param position of that state in the change log, or {@link #NO_POSITION}
 * @param locked null if all tables have snapshots
 */
public record Snapshot(List<Reader> readers, long position, @Nullable Locked locked)
    implements AutoCloseable {
  public static final long NO_POSITION = -1;

  public Snapshot(List<Reader> readers, long position) {
    this(readers, position, null);
  }

  /**
   * Tables without snapshots, which only this reader may read. Their writers wait until it is
   * closed, so they are read first.
   */
  public record Locked(Reader reader, List<Table> tables) {}

  /** A reader that may read a table. */
  public Reader readerOf(Table table) {
    return locked != null && locked.tables().contains(table) ? locked.reader() : readers.getFirst();
  }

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
    if (locked != null) {
      locked.reader().close();
    }
  }
}
