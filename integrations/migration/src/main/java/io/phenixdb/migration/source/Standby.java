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

  /**
   * The statements that undo what {@link #suspendTriggers} changes in the application's objects.
   */
  List<String> undoStatements() throws SQLException;

  /** Refuses writes. On return, every transaction that has written to the tables has ended. */
  void fence() throws SQLException;

  /** Gets ready to receive the target's commits after a position of the change feed. */
  void prepare(long feedPosition) throws SQLException;

  /** Keeps the application's triggers from firing on the rows that are written back. */
  void suspendTriggers() throws SQLException;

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
    private int batchRows = BATCH_ROWS;

    protected Writer(SqlConnection connection, String positionTable) {
      this.connection = connection;
      this.positionTable = positionTable;
    }

    /** Deletes one row by the parameters for the table's identifying columns. */
    protected abstract String deleteSql(Table table);

    protected abstract String insertSql(Table table);

    /** The table as {@code DELETE FROM} names it. */
    protected abstract String from(Table table);

    protected abstract void bind(
        PreparedStatement statement, int index, Column column, @Nullable String value)
        throws SQLException;

    /** The last commit of the target that the source has. */
    public final long position() throws SQLException {
      return connection.row("SELECT commit_id FROM " + positionTable).number(0);
    }

    /** Commits the work together with the step from one position to the next. It may run twice. */
    public final void advance(long from, long to, SqlConnection.Work work) throws SQLException {
      SqlConnection.Work whole =
          () -> {
            String sql = "UPDATE " + positionTable + " SET commit_id = ? WHERE commit_id = ?";
            if (connection.execute(sql, to, from) != 1) {
              throw new MigrationException("another process is writing back to the source");
            }
            work.run();
          };
      try {
        connection.transaction(whole);
      } catch (SQLException e) {
        if (MigrationException.isConnectionFailure(e)) {
          throw e;
        }
        batchRows = 1; // The drivers do not tell reliably which row of a batch has failed.
        connection.transaction(whole);
      } finally {
        batchRows = BATCH_ROWS;
      }
    }

    public final void deleteAll(Table table) throws SQLException {
      connection.execute("DELETE FROM " + from(table));
    }

    public final void delete(Table table, List<Row> rows) throws SQLException {
      write(table, deleteSql(table), table.identifying(), rows);
    }

    public final void insert(Table table, List<Row> rows) throws SQLException {
      write(table, insertSql(table), IntStream.range(0, table.columns().size()).toArray(), rows);
    }

    private void write(Table table, String sql, int[] positions, List<Row> rows)
        throws SQLException {
      for (int from = 0; from < rows.size(); from += batchRows) {
        List<Row> batch = rows.subList(from, Math.min(rows.size(), from + batchRows));
        int[] counts = execute(table, sql, positions, batch);
        for (int i = 0; i < batch.size(); i++) {
          if (counts[i] != 1) {
            throw new MigrationException(
                "%s: writing it back has changed %s rows of the source, not one. %s"
                    .formatted(
                        table.describe(batch.get(i)),
                        counts[i],
                        MigrationException.recopy(table.source())));
          }
        }
      }
    }

    /** Returns the update count for each row. */
    private int[] execute(Table table, String sql, int[] positions, List<Row> rows)
        throws SQLException {
      try (PreparedStatement statement = connection.jdbc().prepareStatement(sql)) {
        for (Row row : rows) {
          for (int i = 0; i < positions.length; i++) {
            bind(statement, i + 1, table.columns().get(positions[i]), row.get(positions[i]));
          }
          statement.addBatch();
        }
        return statement.executeBatch();
      } catch (SQLException e) {
        if (rows.size() > 1 || MigrationException.isConnectionFailure(e)) {
          throw e;
        }
        throw new MigrationException(
            "the source refuses %s: %s. Correct the row in the target, and run the step again, or the step recopy with --table %s."
                .formatted(
                    table.describe(rows.getFirst()),
                    MigrationException.reason(Objects.requireNonNullElse(e.getNextException(), e)),
                    table.source()),
            e);
      }
    }

    @Override
    public final void close() {
      connection.close();
    }
  }
}
