package io.phenixdb.migration.source.mysql;

import com.github.shyiko.mysql.binlog.event.Event;
import com.github.shyiko.mysql.binlog.event.EventHeaderV4;
import com.github.shyiko.mysql.binlog.event.EventType;
import com.github.shyiko.mysql.binlog.event.MariadbGtidEventData;
import com.github.shyiko.mysql.binlog.event.QueryEventData;
import com.github.shyiko.mysql.binlog.event.RotateEventData;
import com.github.shyiko.mysql.binlog.event.XAPrepareEventData;
import io.phenixdb.migration.model.MigrationException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Collects the events of a binary log into groups. A group is a transaction, or one statement that
 * commits by itself. Rows that the log contains although they were rolled back are removed, and
 * those of an XA transaction move to its commit. Whatever is not understood stays in its group.
 * Confined to one thread.
 */
final class BinlogGroups implements AutoCloseable {
  /** A larger group is passed on in parts, which cannot be rolled back any more. */
  private static final int BUFFER_BYTES = 32 << 20;

  /** The flag of events that a replica may skip if it does not know them. */
  private static final int IGNORABLE = 0x80;

  private final BinlogEvents events;
  private final EarlierTransactions earlier;
  private final Map<String, Integer> savepoints = new HashMap<>();
  private final Map<String, List<Event>> prepared = new HashMap<>();
  private final Queue<Part> ready = new ArrayDeque<>();
  private List<Event> buffer = new ArrayList<>();
  private long bufferedBytes;
  private int passedOn;
  private State state = State.BETWEEN_GROUPS;
  private String xid = "";
  private long fileStart;

  /** The end of the last complete group, or of the last event outside of groups. */
  private long position;

  private enum State {
    BETWEEN_GROUPS,
    STATEMENT,
    TRANSACTION
  }

  /**
   * Events of the group that begins at {@code start}.
   *
   * @param end the position after the group, or {@code start} if more of it follows
   */
  record Part(long start, List<Event> events, long end, Instant time) {}

  /** Finds XA transactions that were prepared before reading began. */
  interface EarlierTransactions {
    @Nullable List<Event> find(String xid, long beforePosition) throws SQLException;
  }

  BinlogGroups(BinlogEvents events, long position, EarlierTransactions earlier) {
    this.events = events;
    this.earlier = earlier;
    this.position = position;
    this.fileStart = position - BinaryLog.offset(position);
  }

  /** The next part, or null if none is complete within a few milliseconds. */
  @Nullable Part next() throws SQLException {
    while (ready.isEmpty() && events.next() instanceof Event event) {
      take(event);
    }
    return ready.poll();
  }

  /** Reads up to a position, and returns the events of an XA transaction that is prepared there. */
  @Nullable List<Event> preparedAt(long end, String wanted) throws SQLException {
    while (position < end) {
      next();
    }
    return prepared.get(wanted);
  }

  private void take(Event event) throws SQLException {
    EventHeaderV4 header = event.getHeader();
    switch (header.getEventType()) {
      case ROTATE -> {
        RotateEventData next = event.getData();
        fileStart = BinaryLog.position(next.getBinlogFilename(), 0);
        advance(fileStart + next.getBinlogPosition(), header);
        return;
      }
      case HEARTBEAT, HEARTBEAT_V2 -> {
        return;
      }
      case MARIADB_GTID -> {
        int flags = event.<MariadbGtidEventData>getData().getFlags();
        state =
            (flags & MariadbGtidEventData.FL_STANDALONE) != 0 ? State.STATEMENT : State.TRANSACTION;
      }
      case GTID, ANONYMOUS_GTID, GTID_TAGGED -> state = State.STATEMENT;
      case QUERY -> statement(event);
      case XID -> state = State.BETWEEN_GROUPS;
      case XA_PREPARE -> prepare(event);
      case FORMAT_DESCRIPTION,
          STOP,
          PREVIOUS_GTIDS,
          MARIADB_GTID_LIST,
          BINLOG_CHECKPOINT,
          ROWS_QUERY,
          ANNOTATE_ROWS,
          TRANSACTION_CONTEXT,
          VIEW_CHANGE,
          INTVAR,
          RAND,
          USER_VAR -> {}
      default -> {
        if ((header.getFlags() & IGNORABLE) == 0) {
          add(event);
        }
      }
    }
    if (state == State.BETWEEN_GROUPS) {
      advance(fileStart + header.getNextPosition(), header);
    } else if (bufferedBytes > BUFFER_BYTES) {
      passOn(position, header);
    }
  }

  private void add(Event event) {
    buffer.add(event);
    bufferedBytes += event.getHeader().getDataLength();
    if (state == State.STATEMENT) {
      state = State.BETWEEN_GROUPS;
    }
  }

  private void statement(Event event) throws SQLException {
    LoggedStatement statement = new LoggedStatement(event.<QueryEventData>getData().getSql(), "");
    switch (statement.word(0)) {
      case "BEGIN" -> state = State.TRANSACTION;
      case "COMMIT" -> state = State.BETWEEN_GROUPS;
      case "SAVEPOINT" -> savepoints.put(statement.textFrom(1), passedOn + buffer.size());
      case "ROLLBACK" -> {
        if (statement.word(1).equals("TO")) {
          rollBack(savepoints.getOrDefault(statement.textFrom(2), -1), event);
        } else {
          rollBack(0, event);
          state = State.BETWEEN_GROUPS;
        }
      }
      case "XA" -> xa(statement, event);
      default -> add(event);
    }
  }

  /** The rows of non-transactional tables are not among these: they have groups of their own. */
  private void rollBack(int toEvent, Event cause) {
    if (toEvent < passedOn) {
      add(cause);
    } else {
      buffer
          .subList(toEvent - passedOn, buffer.size())
          .removeIf(event -> EventType.isRowMutation(event.getHeader().getEventType()));
    }
  }

  private void prepare(Event event) {
    if (!event.<XAPrepareEventData>getData().isOnePhase()) {
      prepared.put(xid, List.copyOf(buffer));
      rollBack(0, event);
    }
    state = State.BETWEEN_GROUPS;
  }

  private void xa(LoggedStatement statement, Event event) throws SQLException {
    xid = statement.textFrom(2);
    state = State.BETWEEN_GROUPS;
    switch (statement.word(1)) {
      case "START", "END" -> state = State.TRANSACTION;
      case "ROLLBACK" -> prepared.remove(xid);
      case "COMMIT" -> {
        List<Event> rows =
            prepared.containsKey(xid) ? prepared.remove(xid) : earlier.find(xid, position);
        buffer.addAll(rows == null ? List.of(event) : rows);
      }
      default -> add(event);
    }
  }

  private void advance(long reached, EventHeaderV4 header) {
    if (reached > position) {
      passOn(reached, header);
      position = reached;
      passedOn = 0;
      savepoints.clear();
    } else if (passedOn + buffer.size() > 0) {
      throw new MigrationException(
          "the binary log has a file of more than 4 GiB, which cannot be followed. "
              + MigrationException.START_AGAIN);
    }
  }

  private void passOn(long end, EventHeaderV4 header) {
    ready.add(new Part(position, buffer, end, Instant.ofEpochMilli(header.getTimestamp())));
    passedOn += buffer.size();
    buffer = new ArrayList<>();
    bufferedBytes = 0;
  }

  @Override
  public void close() {
    events.close();
  }
}
