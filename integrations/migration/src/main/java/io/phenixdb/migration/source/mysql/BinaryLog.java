package io.phenixdb.migration.source.mysql;

import com.github.shyiko.mysql.binlog.event.Event;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.ChangeLog;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The change log of MySQL and MariaDB. The server keeps it regardless of its readers, so nothing is
 * created on the source. A position has the number of a file above the offset in that file.
 */
final class BinaryLog implements ChangeLog {
  private static final int OFFSET_BITS = 32;
  private static final int FIRST_OFFSET = 4;
  private static final int SYNTAX_ERROR = 1064;
  private static final int ACCESS_DENIED = 1227;

  private final MySqlSource source;
  private final List<Table> tables;

  BinaryLog(MySqlSource source, List<Table> tables) {
    this.source = source;
    this.tables = tables;
  }

  static long position(String file, long offset) {
    return (Long.parseLong(file.substring(file.lastIndexOf('.') + 1)) << OFFSET_BITS) + offset;
  }

  static long offset(long position) {
    return position & ((1L << OFFSET_BITS) - 1);
  }

  private static Row status(SqlConnection connection) throws SQLException {
    try {
      return connection.row("SHOW MASTER STATUS");
    } catch (SQLException e) {
      if (e.getErrorCode() != SYNTAX_ERROR) {
        throw e;
      }
      return connection.row("SHOW BINARY LOG STATUS"); // its name since MySQL 8.4
    }
  }

  static long end(SqlConnection connection) throws SQLException {
    Row status = status(connection);
    return position(status.text(0), status.number(1));
  }

  /**
   * Why the user cannot read all changes of the current database from the log, if there is a
   * reason.
   */
  static Optional<String> obstacle(SqlConnection connection) throws SQLException {
    Row status;
    try {
      status = status(connection);
    } catch (SQLException e) {
      if (e.getErrorCode() != ACCESS_DENIED) {
        throw e;
      }
      return Optional.of("the user lacks the privilege REPLICATION CLIENT");
    }
    FollowedTables names = new FollowedTables(connection, List.of());
    boolean included =
        status.text(2).isEmpty()
            || Stream.of(status.text(2).split(",")).anyMatch(names::isDatabase);
    if (!included || Stream.of(status.text(3).split(",")).anyMatch(names::isDatabase)) {
      return Optional.of("the binary log omits the database");
    }
    String versioned =
        "SELECT CONCAT('table ', table_name, ' is system-versioned') FROM information_schema.tables"
            + " WHERE table_schema = DATABASE() AND table_type = 'SYSTEM VERSIONED'";
    return connection.texts(versioned).stream().findFirst();
  }

  @Override
  public List<String> undoStatements() {
    return List.of();
  }

  @Override
  public long start() throws SQLException {
    return end();
  }

  @Override
  public long end() throws SQLException {
    try (SqlConnection connection = source.connect()) {
      return end(connection);
    }
  }

  @Override
  public Reader read(long position) throws SQLException {
    try (SqlConnection connection = source.connect()) {
      for (Row file : connection.rows("SHOW BINARY LOGS")) {
        if (position(file.text(0), offset(position)) == position
            && offset(position) <= file.number(1)) {
          FollowedTables followed = new FollowedTables(connection, tables);
          return new BinlogReader(
              open(file.text(0), position, this::findPrepared), followed, source);
        }
      }
    }
    throw new MigrationException(
        "the source has purged or reset file %s of its binary log, so changes may be missing. %s"
            .formatted(position >>> OFFSET_BITS, MigrationException.START_AGAIN));
  }

  private BinlogGroups open(String file, long position, BinlogGroups.EarlierTransactions earlier) {
    return new BinlogGroups(
        new BinlogEvents(source.address(), source.timeout(), file, offset(position)),
        position,
        earlier);
  }

  /** Searches the files from the newest to the oldest. */
  private @Nullable List<Event> findPrepared(String xid, long before) throws SQLException {
    try (SqlConnection connection = source.connect()) {
      for (Row file : connection.rows("SHOW BINARY LOGS").reversed()) {
        long start = position(file.text(0), FIRST_OFFSET);
        if (start >= before) {
          continue;
        }
        try (BinlogGroups groups = open(file.text(0), start, (_, _) -> null)) {
          List<Event> found =
              groups.preparedAt(Math.min(before, position(file.text(0), file.number(1))), xid);
          if (found != null) {
            return found;
          }
        }
      }
    }
    return null;
  }

  @Override
  public List<Table> uncovered() {
    return List.of();
  }

  @Override
  public void cover() {}

  @Override
  public void stop() {}

  @Override
  public void remove(List<String> undoStatements) {}
}
