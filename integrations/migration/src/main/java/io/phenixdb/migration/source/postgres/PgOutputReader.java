package io.phenixdb.migration.source.postgres;

import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.LogEvent;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import io.phenixdb.migration.source.ChangeLog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationStream;

/**
 * Decodes version 1 of PostgreSQL's logical replication protocol. The server sends each transaction
 * whole and after its commit, with the values as texts.
 */
final class PgOutputReader implements ChangeLog.Reader {
  private static final Instant POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z");
  private static final Duration IDLE_WAIT = Duration.ofMillis(5);
  private static final Duration STATUS_INTERVAL = Duration.ofMillis(500);

  private final SqlConnection connection;
  private final PGReplicationStream stream;
  private final Map<TableName, Table> tables = new HashMap<>();
  private final Map<Integer, Relation> relations = new HashMap<>();
  private final Map<Integer, TableName> published;
  private final StreamWatchdog watchdog;
  private final Queue<LogEvent> decoded = new ArrayDeque<>();
  private boolean inTransaction;
  private long reported;
  private long statusSentNanos = System.nanoTime();

  /**
   * A table or a partition.
   *
   * @param positions in the table's rows, for each column of a tuple; -1 for a generated one
   */
  private record Relation(TableName name, Table table, int[] positions) {}

  /**
   * What is read. The changes of other relations are dropped: they are about to be copied again.
   *
   * @param names the current names of the published relations, by their OIDs
   */
  record Publication(List<Table> tables, Map<Integer, TableName> names) {}

  PgOutputReader(
      SqlConnection connection,
      PGReplicationStream stream,
      Publication publication,
      StreamWatchdog watchdog) {
    this.published = publication.names();
    this.watchdog = watchdog;
    this.connection = connection;
    this.stream = stream;
    for (Table table : publication.tables()) {
      tables.put(table.source(), table);
      table.partitions().forEach(partition -> tables.put(partition.name(), table));
    }
  }

  @Override
  public @Nullable LogEvent next() throws SQLException {
    while (decoded.isEmpty()) {
      ByteBuffer message = stream.readPending();
      if (message == null) {
        return idle();
      }
      watchdog.heard();
      decode(message);
    }
    return decoded.remove();
  }

  private @Nullable LogEvent idle() throws SQLException {
    if (stream.isClosed()) {
      throw new SQLException("the source has ended the replication stream", "08006");
    }
    // Keepalive messages carry the position up to which the server has decoded its log.
    long received = stream.getLastReceiveLSN().asLong();
    if (!inTransaction && received > reported) {
      reported = received;
      watchdog.heard();
      return new LogEvent.Idle(received);
    }
    if (System.nanoTime() - statusSentNanos > STATUS_INTERVAL.toNanos()) {
      statusSentNanos = System.nanoTime();
      stream.forceUpdateStatus();
    }
    watchdog.check();
    LockSupport.parkNanos(IDLE_WAIT.toNanos());
    return null;
  }

  private void decode(ByteBuffer message) {
    char type = (char) message.get();
    switch (type) {
      case 'B' -> {
        inTransaction = true;
        decoded.add(new LogEvent.Begin(message.getLong()));
      }
      case 'C' -> {
        inTransaction = false;
        skip(message, Byte.BYTES + Long.BYTES); // flags, start of the commit record
        reported = message.getLong();
        Instant time = POSTGRES_EPOCH.plus(message.getLong(), ChronoUnit.MICROS);
        decoded.add(new LogEvent.Commit(reported, time));
      }
      case 'R' -> describe(message);
      case 'I', 'U', 'D' -> {
        if (relations.get(message.getInt()) instanceof Relation relation) {
          decoded.add(change(type, relation, message));
        }
      }
      case 'T' -> truncate(message);
      case 'Y', 'O' -> {} // the name of a type, the origin of a transaction
      default ->
          throw new MigrationException(
              "the source sent an unknown replication message: "
                  + type
                  + ". "
                  + MigrationException.START_AGAIN);
    }
  }

  private void describe(ByteBuffer message) {
    int id = message.getInt();
    string(message); // the schema and the name at the time of the change
    string(message);
    TableName name = published.get(id);
    Table table = tables.get(name);
    if (name == null || table == null) {
      return;
    }
    char identity = (char) message.get();
    if (identity != 'f' && !(identity == 'd' && table.hasKey())) {
      throw MigrationException.altered(table.source(), "its replica identity has changed");
    }
    List<String> names = new ArrayList<>();

    for (int remaining = message.getShort(); remaining > 0; remaining--) {
      skip(message, Byte.BYTES); // flags
      names.add(string(message));
      skip(message, Long.BYTES); // the type and its modifier
    }
    for (String column : names) {
      if (!table.columnNames().contains(column)
          && table.declared().stream().noneMatch(known -> known.sourceName().equals(column))) {
        throw MigrationException.altered(table.source(), "column " + column + " was added");
      }
    }
    for (String column : table.columnNames()) {
      if (!names.contains(column)) {
        throw MigrationException.altered(table.source(), "column " + column + " was removed");
      }
    }
    relations.put(id, new Relation(name, table, table.positions(names)));
  }

  private static Change change(char type, Relation relation, ByteBuffer message) {
    Table table = relation.table();
    char part = (char) message.get();
    BitSet omitted = new BitSet();
    Row first = tuple(relation, message, omitted);
    if (type == 'I') {
      return new Change.Insert(table, first);
    }
    if (type == 'D') {
      return new Change.Delete(table, first, false);
    }
    if (part == 'N') {
      return new Change.Update(table, first, first, omitted, false);
    }
    skip(message, Byte.BYTES); // the mark of the new tuple
    Row after = tuple(relation, message, omitted);
    // The old tuple has all values, or those of the key, even where the new one omits them.
    int[] known = omitted.stream().filter(position -> first.get(position) != null).toArray();
    Arrays.stream(known).forEach(omitted::clear);
    return new Change.Update(table, first, after.with(known, first.select(known)), omitted, false);
  }

  private static Row tuple(Relation relation, ByteBuffer message, BitSet omitted) {
    skip(message, Short.BYTES); // the number of columns
    @Nullable String[] values = new String[relation.table().columns().size()];
    for (int position : relation.positions()) {
      char kind = (char) message.get();
      if (position < 0) {
        skip(message, kind == 't' ? message.getInt() : 0);
      } else if (kind == 't') {
        values[position] = text(message, message.getInt());
      } else if (kind == 'u') {
        omitted.set(position); // an unchanged TOAST value
      }
    }
    return new Row(values);
  }

  private void truncate(ByteBuffer message) {
    int count = message.getInt();
    skip(message, Byte.BYTES); // options
    Map<Table, Set<TableName>> emptied = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      if (relations.get(message.getInt()) instanceof Relation relation) {
        emptied.computeIfAbsent(relation.table(), _ -> new HashSet<>()).add(relation.name());
      }
    }
    emptied.forEach(this::truncate);
  }

  private void truncate(Table table, Set<TableName> leaves) {
    if (leaves.containsAll(table.leaves())) {
      decoded.add(new Change.Truncate(table, table.target()));
      return;
    }
    for (Table.Partition partition : table.partitions()) {
      if (!leaves.contains(partition.name())) {
        continue;
      }
      if (!partition.sameRows()) {
        throw MigrationException.altered(
            table.source(),
            "partition "
                + partition.name()
                + " was truncated, and its bounds depend on the source's collation");
      }
      decoded.add(new Change.Truncate(table, partition.name()));
    }
  }

  private static String string(ByteBuffer message) {
    int length = 0;
    while (message.get(message.position() + length) != 0) {
      length++;
    }
    String text = text(message, length);
    skip(message, Byte.BYTES);
    return text;
  }

  private static String text(ByteBuffer message, int lengthBytes) {
    byte[] bytes = new byte[lengthBytes];
    message.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static void skip(ByteBuffer message, int lengthBytes) {
    message.position(message.position() + lengthBytes);
  }

  @Override
  public void acknowledge(long position) throws SQLException {
    stream.setFlushedLSN(LogSequenceNumber.valueOf(position));
    stream.setAppliedLSN(LogSequenceNumber.valueOf(position));
    stream.forceUpdateStatus();
  }

  /** Closing the stream first would read the rest of the current transaction. */
  @Override
  public void close() {
    connection.close();
  }
}
