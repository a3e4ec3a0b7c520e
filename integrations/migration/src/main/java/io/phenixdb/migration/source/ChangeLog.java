package io.phenixdb.migration.source;

import io.phenixdb.migration.model.LogEvent;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Table;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The committed changes of a source, in commit order. All operations can be repeated. */
public interface ChangeLog {

  /** The statements that undo what {@link #start} changes in the definitions of tables. */
  List<String> undoStatements() throws SQLException;

  /** Makes the source keep all changes from now on, and returns the position. */
  long start() throws SQLException;

  /** The tables of which the log does not get all changes. */
  List<Table> uncovered() throws SQLException;

  /** Fails unless a result of {@link #uncovered} is empty. */
  static void requireCovered(List<Table> uncovered) {
    if (!uncovered.isEmpty()) {
      throw MigrationException.altered(
          uncovered.getFirst().source(), "its changes are no longer published");
    }
  }

  /** Makes a started log cover all tables from now on, and keeps its earlier changes. */
  void cover() throws SQLException;

  /** A position after every commit that the source has acknowledged. */
  long end() throws SQLException;

  /** Reads from a position. Fails if the source has not kept all changes after it. */
  Reader read(long position) throws SQLException;

  /** Lets the source discard its changes. */
  void stop() throws SQLException;

  /** Removes everything that {@link #start} has left on the source. */
  void remove(List<String> undoStatements) throws SQLException;

  /** An open stream of the log. Confined to one thread. */
  interface Reader extends AutoCloseable {
    /** The next event, or null if none arrives within a few milliseconds. */
    @Nullable LogEvent next() throws SQLException;

    /**
     * For each string, a key that is equal for those that a collation of the source holds equal.
     */
    default List<String> collationKeys(String collation, List<String> strings) throws SQLException {
      return strings;
    }

    /** Tells the source that everything before a position is durable in the target. */
    void acknowledge(long position) throws SQLException;

    @Override
    void close();
  }
}
