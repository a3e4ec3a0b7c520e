package io.phenixdb.migration.source;

import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.Sequence;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A source after the cutover: it refuses the application's writes, and receives the changes of the
 * target. All operations can be repeated.
 */
public interface Standby {

  /** Fails if the user lacks a privilege that writing back needs. */
  void checkPrivileges() throws SQLException;

  /** The statements that undo what {@link #prepare} changes in the application's objects. */
  List<String> undoStatements() throws SQLException;

  /** Refuses writes. On return, every transaction that has written to the tables has ended. */
  void fence() throws SQLException;

  /** Gets ready to receive the target's commits after a position of the change feed. */
  void prepare(long feedPosition) throws SQLException;

  Writer writer() throws SQLException;

  /** Makes each sequence continue with the value at its position in the list. */
  void restart(List<Sequence> sequences, List<Long> nextValues) throws SQLException;

  /** Runs the undo statements. The fence still stands. */
  void restore(List<String> undoStatements) throws SQLException;

  /** Accepts writes again, and removes everything that the other operations have left. */
  void open() throws SQLException;

  /** A session that passes the fence, without triggers and referential actions. */
  abstract class Writer implements AutoCloseable {
    private static final int BATCH_ROWS = 1000;

    private final SqlConnection connection;
    private final String positionTable;

    protected Writer(SqlConnection connection, String positionTable) {
      this.connection = connection;
      this.positionTable = positionTable;
    }

    /** Deletes one row by the parameters for the table's identifying columns. */
    protected abstract String deleteSql(Table table);

    protected abstract String insertSql(Table table);

    protected abstract void bind(
        PreparedStatement statement, int index, Column column, @Nullable String value)
        throws SQLException;

    /** The last commit of the target that the source has. */
    public final long position() throws SQLException {
      return connection.row("SELECT commit_id FROM " + positionTable).number(0);
    }

    /** Commits the work together with the step from one position to the next. */
    public final void advance(long from, long to, SqlConnection.Work work) throws SQLException {
      connection.transaction(() -> {
        String sql = "UPDATE " + positionTable + " SET commit_id = ? WHERE commit_id = ?";
        if (connection.execute(sql, to, from) != 1) {
          throw new MigrationException("another process is writing back to the source");
        }
        work.run();
      });
    }

    public final void delete(Table table, List<Row> rows) throws SQLException {
      write(table, deleteSql(table), table.identifying(), rows);
    }

    public final void insert(Table table, List<Row> rows) throws SQLException {
      write(table, insertSql(table), IntStream.range(0, table.columns().size()).toArray(), rows);
    }

    private void write(Table table, String sql, int[] positions, List<Row> rows)
        throws SQLException {
      for (int from = 0; from < rows.size(); from += BATCH_ROWS) {
        List<Row> batch = rows.subList(from, Math.min(rows.size(), from + BATCH_ROWS));
        if (attempt(table, sql, positions, batch) == null) {
          continue;
        }
        // The drivers do not tell reliably which row of a batch has failed.
        for (Row row : batch) {
          SQLException failure = attempt(table, sql, positions, List.of(row));
          if (failure != null) {
            throw new MigrationException(
                "the source refuses %s: %s. Correct the row in the target, and run the step again."
                    .formatted(table.describe(row), MigrationException.reason(failure)),
                failure);
          }
        }
      }
    }

    /** Writes all rows, or none and returns the failure. */
    private @Nullable SQLException attempt(Table table, String sql, int[] positions, List<Row> rows)
        throws SQLException {
      connection.execute("SAVEPOINT batch");
      try (PreparedStatement statement = connection.jdbc().prepareStatement(sql)) {
        for (Row row : rows) {
          for (int i = 0; i < positions.length; i++) {
            bind(statement, i + 1, table.columns().get(positions[i]), row.get(positions[i]));
          }
          statement.addBatch();
        }
        statement.executeBatch();
      } catch (SQLException e) {
        connection.execute("ROLLBACK TO SAVEPOINT batch");
        return Objects.requireNonNullElse(e.getNextException(), e);
      }
      connection.execute("RELEASE SAVEPOINT batch");
      return null;
    }

    @Override
    public final void close() {
      connection.close();
    }
  }
}
