package io.phenixdb.migration.destination;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the target's change feed, with one query for all tables. Confined to one thread. */
public final class TargetFeed implements AutoCloseable {
  private static final int BATCH_ROWS = 20_000;
  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
              .build());

  private final SqlConnection session;
  private final Map<TableName, Table> tables = new LinkedHashMap<>();
  private @Nullable PreparedStatement query;
  private long lastMarker;

  /** A row that a commit has added or removed. An update does both. */
  public record Entry(Row row, boolean added) {}

  /**
   * The changes of whole commits up to {@code end}, by table.
   *
   * @param size the number of inserts, updates and deletes
   */
  public record Batch(Map<Table, List<Entry>> changes, int size, long end) {}

  /** A feed for a session in auto-commit mode, which never reads before a known commit. */
  public TargetFeed(SqlConnection session, List<Table> migrated, long knownCommit) {
    this.session = session;
    this.lastMarker = knownCommit;
    migrated.forEach(table -> tables.put(table.target(), table));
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
    if (tables.isEmpty()) {
      return new Batch(changes, 0, until);
    }
    PreparedStatement statement = query();
    statement.setLong(1, after);
    int size = 0;
    long last = after;
    try (ResultSet result = statement.executeQuery()) {
      while (result.next() && result.getLong(1) <= until) {
        last = result.getLong(1);
        size++;
        Table table = table(new TableName(result.getString(2), result.getString(3)));
        List<Entry> entries = changes.computeIfAbsent(table, _ -> new ArrayList<>());
        if (result.getString(4) instanceof String removed) {
          entries.add(new Entry(row(table, removed), false));
        }
        if (result.getString(5) instanceof String added) {
          entries.add(new Entry(row(table, added), true));
        }
      }
    }
    return new Batch(changes, size, size < BATCH_ROWS ? until : last);
  }

  /** Visits the old and the new rows of all changes after one position, up to another. */
  public void forEachRow(long after, long until, BiConsumer<Table, Row> visitor)
      throws SQLException {
    for (long at = after; at < until; ) {
      Batch batch = read(at, until);
      batch
          .changes()
          .forEach(
              (table, entries) -> entries.forEach(entry -> visitor.accept(table, entry.row())));
      at = batch.end();
    }
  }

  /** As {@link #mark()}, without reading the feed up to a known commit. */
  public long markAfter(long knownCommit) throws SQLException {
    lastMarker = Math.max(lastMarker, knownCommit);
    return mark();
  }

  private PreparedStatement query() throws SQLException {
    if (query == null) {
      String names =
          SqlText.join(List.copyOf(tables.keySet()), name -> SqlText.literal(name.sql()), ", ");
      query =
          session
              .jdbc()
              .prepareStatement(
                  "SELECT commit_id, schema_name, table_name, old_row, new_row FROM TABLE(CHANGES(ARRAY["
                      + names
                      + "], AFTER => ?, MAX_ROWS => "
                      + BATCH_ROWS
                      + ", CHILDREN => FALSE))");
    }
    return query;
  }

  /** The feed calls the default schema by its own name, not by the alias {@code public}. */
  private Table table(TableName name) {
    return requireNonNull(
        tables.getOrDefault(name, tables.get(TableName.inDefaultSchema(name.name()))));
  }

  private static Row row(Table table, String json) {
    JsonNode object;
    try {
      object = JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
    Set<String> names = new HashSet<>();
    object.fieldNames().forEachRemaining(names::add);
    requireSameColumns(table, names);
    @Nullable String[] values = new String[table.columns().size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = object.path(table.columns().get(i).name()).textValue();
    }
    return new Row(values);
  }

  /** Fails unless a table of the target with these columns can be written back. */
  public static void requireSameColumns(Table table, Set<String> inTarget) {
    Set<String> added = new HashSet<>(inTarget);
    for (Column column : table.declared()) {
      if (!added.remove(column.name()) && !column.isGenerated()) {
        throw new MigrationException(
            "column %s of table %s is missing in the target. Restore it, or end the migration with the step finish."
                .formatted(column.name(), table.target()));
      }
    }
    if (!added.isEmpty()) {
      throw new MigrationException(
          "column %s was added to table %s in the target, and cannot be written back. Drop it, or end the migration with the step finish."
              .formatted(Collections.min(added), table.target()));
    }
  }

  @Override
  public void close() throws SQLException {
    if (query != null) {
      query.close();
    }
  }
}
