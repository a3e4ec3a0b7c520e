package io.phenixdb.migration.source.mysql;

import com.github.shyiko.mysql.binlog.event.ByteArrayEventData;
import com.github.shyiko.mysql.binlog.event.Event;
import com.github.shyiko.mysql.binlog.event.EventHeaderV4;
import com.github.shyiko.mysql.binlog.event.EventType;
import com.github.shyiko.mysql.binlog.event.MariadbGtidEventData;
import com.github.shyiko.mysql.binlog.event.QueryEventData;
import com.github.shyiko.mysql.binlog.event.RotateEventData;
import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.LogEvent;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.ChangeLog;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of a binary log into transactions. The log consists of groups of events: a group
 * is a transaction, or one statement that commits by itself.
 */
final class BinlogReader implements ChangeLog.Reader {
  private final BinlogEvents events;
  private final String database;
  private final Map<String, Table> tables = new HashMap<>();
  private final RowImages images;
  private final Queue<LogEvent> decoded = new ArrayDeque<>();
  private Group group = Group.NONE;
  private boolean changed;
  private long fileStart;

  /** The end of the last complete group, or of the last event outside of groups. */
  private long position;

  private enum Group {
    NONE,
    STATEMENT,
    TRANSACTION
  }

  BinlogReader(BinlogEvents events, String database, List<Table> migrated, long position) {
    this.events = events;
    this.database = database;
    this.position = position;
    this.fileStart = position - BinaryLog.offset(position);
    migrated.forEach(table -> tables.put(table.source().name(), table));
    this.images = new RowImages(database, tables, new HashMap<>());
  }

  @Override
  public @Nullable LogEvent next() throws SQLException {
    while (decoded.isEmpty()) {
      Event event = events.next();
      if (event == null) {
        return null;
      }
      decode(event);
    }
    return decoded.remove();
  }

  private void decode(Event event) {
    EventHeaderV4 header = event.getHeader();
    EventType type = header.getEventType();
    switch (type) {
      case ROTATE -> {
        RotateEventData next = event.getData();
        fileStart = BinaryLog.position(next.getBinlogFilename(), 0);
        advance(fileStart + next.getBinlogPosition(), header);
      }
      case MARIADB_GTID -> {
        int flags = event.<MariadbGtidEventData>getData().getFlags();
        group =
            (flags & MariadbGtidEventData.FL_STANDALONE) != 0 ? Group.STATEMENT : Group.TRANSACTION;
      }
      case GTID, ANONYMOUS_GTID, GTID_TAGGED -> group = Group.STATEMENT;
      case TABLE_MAP -> images.describe(event.getData());
      case QUERY -> statement(event.getData(), header);
      case XID -> endGroup(header);
      case XA_PREPARE -> {
        requireNoChanges("an XA transaction");
        endGroup(header);
      }
      case HEARTBEAT, HEARTBEAT_V2 -> {}
      case UNKNOWN, INCIDENT, TRANSACTION_PAYLOAD, PARTIAL_UPDATE_ROWS_EVENT, EXECUTE_LOAD_QUERY ->
          throw unsupported("an event of the type " + type);
      default -> {
        if (EventType.isRowMutation(type)) {
          images.changes(type, event.<ByteArrayEventData>getData().getData()).forEach(this::add);
        } else if (group == Group.NONE) {
          advance(fileStart + header.getNextPosition(), header);
        }
      }
    }
  }

  private void statement(QueryEventData query, EventHeaderV4 header) {
    LoggedStatement statement =
        new LoggedStatement(query.getSql(), query.getDatabase(), database, tables);
    switch (statement.verb()) {
      case "BEGIN" -> group = Group.TRANSACTION;
      case "COMMIT" -> group = Group.STATEMENT;
      case "XA" ->
          group =
              statement.has("START") || statement.has("END") ? Group.TRANSACTION : Group.STATEMENT;
      case "ROLLBACK" -> {
        requireNoChanges("a rollback in a transaction that has changed a non-transactional table");
        group = statement.has("TO") ? group : Group.STATEMENT;
      }
      case "TRUNCATE" ->
          statement.tables().forEach(table -> add(new Change.Truncate(table, table.target())));
      case "INSERT", "UPDATE", "DELETE", "REPLACE" -> {
        for (Table table : statement.tables()) {
          throw unsupported("a change of table " + table.source() + " as a statement, not as rows");
        }
      }
      default -> {
        statement.requireRowsKept();
        if (statement.verb().equals("ALTER") && !statement.tables().isEmpty()) {
          decoded.add(new LogEvent.Described());
        }
      }
    }
    if (group != Group.TRANSACTION) {
      endGroup(header);
    }
  }

  private void add(Change change) {
    if (!changed) {
      changed = true;
      decoded.add(new LogEvent.Begin(position));
    }
    decoded.add(change);
  }

  private void endGroup(EventHeaderV4 header) {
    group = Group.NONE;
    advance(fileStart + header.getNextPosition(), header);
  }

  private void advance(long reached, EventHeaderV4 header) {
    if (changed && reached <= position) {
      throw unsupported("a file of more than 4 GiB");
    }
    if (reached > position) {
      position = reached;
      decoded.add(
          changed
              ? new LogEvent.Commit(reached, Instant.ofEpochMilli(header.getTimestamp()))
              : new LogEvent.Idle(reached));
      changed = false;
    }
  }

  private void requireNoChanges(String what) {
    if (changed) {
      throw unsupported(what);
    }
  }

  private static MigrationException unsupported(String what) {
    return new MigrationException(
        "the binary log contains "
            + what
            + ", which cannot be followed. "
            + MigrationException.START_AGAIN);
  }

  @Override
  public void acknowledge(long durable) {}

  @Override
  public void close() {
    events.close();
  }
}
