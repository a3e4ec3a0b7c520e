package io.phenixdb.migration.source.mysql;

import com.github.shyiko.mysql.binlog.event.ByteArrayEventData;
import com.github.shyiko.mysql.binlog.event.Event;
import com.github.shyiko.mysql.binlog.event.EventHeaderV4;
import com.github.shyiko.mysql.binlog.event.EventType;
import com.github.shyiko.mysql.binlog.event.QueryEventData;
import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.LogEvent;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.ChangeLog;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the groups of a binary log into changes. It reports every event that is not known to be
 * harmless.
 */
final class BinlogReader implements ChangeLog.Reader {
  /** The flag of statements that use a temporary table, which can hide a followed one. */
  private static final int THREAD_SPECIFIC = 4;

  private static final int KEYS_PER_QUERY = 500;

  private final BinlogGroups groups;
  private final FollowedTables tables;
  private final MySqlSource source;
  private final RowImages images;
  private final Queue<LogEvent> decoded = new ArrayDeque<>();
  private BinlogGroups.@Nullable Part part;
  private Iterator<Event> remaining = Collections.emptyIterator();
  private long start;
  private boolean changed;
  private @Nullable SqlConnection connection;
  private boolean knownUnreachable;

  BinlogReader(BinlogGroups groups, FollowedTables tables, MySqlSource source) {
    this.groups = groups;
    this.tables = tables;
    this.source = source;
    this.images = new RowImages(tables, source.characterSets(), new HashMap<>());
  }

  @Override
  public @Nullable LogEvent next() throws SQLException {
    while (decoded.isEmpty()) {
      if (remaining.hasNext()) {
        decode(remaining.next());
      } else if (part != null && part.end() > start) {
        decoded.add(
            changed ? new LogEvent.Commit(part.end(), part.time()) : new LogEvent.Idle(part.end()));
        changed = false;
        part = null;
      } else {
        part = groups.next();
        if (part == null) {
          return null;
        }
        start = part.start();
        remaining = part.events().iterator();
      }
    }
    return decoded.remove();
  }

  private void decode(Event event) throws SQLException {
    EventHeaderV4 header = event.getHeader();
    EventType type = header.getEventType();
    switch (type) {
      case TABLE_MAP -> images.describe(event.getData());
      case QUERY -> statement(event.getData(), header);
      case WRITE_ROWS, UPDATE_ROWS, DELETE_ROWS, EXT_WRITE_ROWS, EXT_UPDATE_ROWS, EXT_DELETE_ROWS ->
          images.changes(type, event.<ByteArrayEventData>getData().getData()).forEach(this::add);
      default -> add(new LogEvent.Unknown(start, "an event of the type " + type));
    }
  }

  private void statement(QueryEventData query, EventHeaderV4 header) throws SQLException {
    LoggedStatement statement = new LoggedStatement(query.getSql(), query.getDatabase());
    LoggedStatement.Effect effect = statement.effect();
    List<Table> named =
        effect.names().stream()
            .flatMap(name -> Stream.ofNullable(tables.find(name.schema(), name.name())))
            .toList();
    switch (effect.action()) {
      case NONE -> knownUnreachable = false;
      case TRUNCATE, ALTER -> {
        for (Table table : named) {
          if (effect.action() == LoggedStatement.Action.ALTER
              || (header.getFlags() & THREAD_SPECIFIC) != 0) {
            throw MigrationException.altered(table.source(), statement.toString());
          }
          add(new Change.Truncate(table, table.target()));
        }
      }
      case DROP_DATABASE -> {
        if (tables.isDatabase(effect.names().getFirst().name())) {
          throw new MigrationException(
              "the source's database was dropped during the migration: "
                  + statement
                  + ". "
                  + MigrationException.START_AGAIN);
        }
      }
      case WRITE -> {
        if (statement.mentions(tables::isDatabase) || !isUnreachable()) {
          add(
              new LogEvent.Unknown(
                  start, "a change as a statement, not as rows (" + statement + ")"));
        }
      }
      case UNKNOWN -> add(new LogEvent.Unknown(start, "the statement " + statement));
    }
  }

  /** Whether it is certain that no view, trigger or routine of another database names this one. */
  private boolean isUnreachable() throws SQLException {
    String sql =
        """
        SELECT 1 FROM information_schema.views WHERE table_schema NOT IN (DATABASE(), 'sys', 'mysql') AND LOCATE(DATABASE(), view_definition)
        UNION ALL SELECT 1 FROM information_schema.triggers
          WHERE trigger_schema NOT IN (DATABASE(), 'sys') AND LOCATE(LOWER(DATABASE()), LOWER(action_statement))
        UNION ALL SELECT 1 FROM information_schema.routines
          WHERE routine_schema NOT IN (DATABASE(), 'sys', 'mysql') AND LOCATE(LOWER(DATABASE()), LOWER(routine_definition))
        """;
    knownUnreachable =
        knownUnreachable
            || (new MySqlRequirements(connection()).seesAllDefinitions()
                && connection().rows(sql).isEmpty());
    return knownUnreachable;
  }

  private void add(LogEvent event) {
    if (!changed) {
      changed = true;
      decoded.add(new LogEvent.Begin(start));
    }
    decoded.add(event);
  }

  private SqlConnection connection() throws SQLException {
    if (connection == null) {
      connection = source.connect();
    }
    return connection;
  }

  @Override
  public List<String> collationKeys(String collation, List<String> strings) throws SQLException {
    // Trailing blanks have weights even in collations that ignore them.
    String string =
        "CONVERT(? USING %s) COLLATE %s".formatted(collation.split("_", 2)[0], collation);
    List<String> keys = new ArrayList<>();
    for (List<String> some :
        strings.stream().gather(Gatherers.windowFixed(KEYS_PER_QUERY)).toList()) {
      String rows =
          IntStream.range(0, some.size())
              .mapToObj(i -> "SELECT " + i + " AS n, " + string + " AS s")
              .collect(Collectors.joining(" UNION ALL "));
      keys.addAll(
          connection()
              .texts(
                  "SELECT HEX(WEIGHT_STRING(IF(s = RTRIM(s), RTRIM(s), s))) FROM ("
                      + rows
                      + ") strings ORDER BY n",
                  some.toArray()));
    }
    return keys;
  }

  @Override
  public void acknowledge(long durable) {}

  @Override
  public void close() {
    groups.close();
    if (connection != null) {
      connection.close();
    }
  }
}
