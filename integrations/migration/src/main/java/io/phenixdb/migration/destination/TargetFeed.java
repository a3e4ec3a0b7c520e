package io.phenixdb.migration.destination;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the target's change feed across tables. The feed is queried table by table, so a marker
 * commit gives all queries the same end. Confined to one thread.
 */
public final class TargetFeed {
  private static final int BATCH_ROWS = 50_000;
  private static final List<String> FEED_COLUMNS =
      List.of("$change", "$committed_at", "$commit_id");

  private final SqlConnection session;
  private final List<Table> tables;
  private long lastMarker;

  /** A change of a row: {@code INSERT}, {@code UPDATE} or {@code DELETE}. */
  public record Entry(String kind, long commit, Row row) {}

  /** The changes of whole commits up to {@code end}, by table and oldest first. */
  public record Batch(Map<Table, List<Entry>> changes, long end) {
    public int size() {
      return changes.values().stream().mapToInt(List::size).sum();
    }
  }

  /** A feed for a session in auto-commit mode, which never reads before a known commit. */
  public TargetFeed(SqlConnection session, List<Table> tables, long knownCommit) {
    this.session = session;
    this.tables = tables;
    this.lastMarker = knownCommit;
  }

  /** Commits a marker and returns its position, which is after every acknowledged commit. */
  public long mark() throws SQLException {
    session.execute("UPDATE phenix_migration.marker SET n = n + 1");
    String sql = "SELECT MAX(commit_id) FROM TABLE(CHANGES('phenix_migration.marker', AFTER => ?))";
    lastMarker = session.row(sql, lastMarker).number(0);
    return lastMarker;
  }

  /** The changes after one position, up to another, or fewer if they are many. */
  public Batch read(long after, long until) throws SQLException {
    Map<Table, List<Entry>> changes = new LinkedHashMap<>();
    long end = until;
    for (Table table : tables) {
      List<Entry> entries = entries(table, after);
      if (entries.size() >= BATCH_ROWS) {
        end = Math.min(end, entries.getLast().commit());
      }
      changes.put(table, entries);
    }
    long last = end;
    changes.values().forEach(entries -> entries.removeIf(entry -> entry.commit() > last));
    changes.values().removeIf(List::isEmpty);
    return new Batch(changes, end);
  }

  private List<Entry> entries(Table table, long after) throws SQLException {
    // The table's own columns may have the names of the feed's.
    List<String> aliases = new ArrayList<>(FEED_COLUMNS);
    aliases.addAll(currentColumns(table));
    String query =
        "SELECT \"$change\", \"$commit_id\", %s FROM TABLE(CHANGES(%s, AFTER => %d, MAX_ROWS => %d, CHILDREN => FALSE)) AS c (%s)"
            .formatted(
                SqlText.identifiers(table.columnNames()),
                SqlText.literal(table.target().sql()),
                after,
                BATCH_ROWS,
                SqlText.identifiers(aliases));
    List<Entry> entries = new ArrayList<>();
    Target.read(
        session,
        query,
        line -> {
          Row row = Row.ofCopyLine(line);
          entries.add(new Entry(row.text(0), row.number(1), row.from(2)));
        });
    return entries;
  }

  private List<String> currentColumns(Table table) throws SQLException {
    List<String> names = new ArrayList<>();
    try (PreparedStatement all =
        session.jdbc().prepareStatement("SELECT * FROM " + table.target().sql())) {
      for (int i = 1; i <= all.getMetaData().getColumnCount(); i++) {
        names.add(all.getMetaData().getColumnLabel(i));
      }
    }
    for (String name : names) {
      if (table.declared().stream().noneMatch(column -> column.name().equals(name))) {
        throw new MigrationException(
            "column %s was added to table %s in the target, and cannot be written back. Drop it, or end the migration with the step finish."
                .formatted(name, table.target()));
      }
    }
    return names;
  }
}
