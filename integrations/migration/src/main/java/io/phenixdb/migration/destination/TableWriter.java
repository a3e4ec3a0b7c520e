package io.phenixdb.migration.destination;

import static java.util.Objects.requireNonNull;

import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.Column;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import java.sql.BatchUpdateException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Changes single rows of one table in the session's transaction. Consecutive changes of one kind
 * are sent as a batch. Each must change exactly one row. Confined to one thread.
 */
final class TableWriter implements AutoCloseable {
  private static final int BATCH_ROWS = 1000;
  private static final int BATCH_CHARACTERS = 2 << 20;

  private final SqlConnection session;
  private final Table table;
  private final String insert;
  private final String delete;
  private final String identified;
  private final Map<String, PreparedStatement> statements = new HashMap<>();
  private final Map<BitSet, String> updates = new HashMap<>();
  private final List<Row> batch = new ArrayList<>();
  private String batchSql = "";
  private long batchCharacters;

  TableWriter(SqlConnection session, Table table) {
    this.session = session;
    this.table = table;
    String from = table.only() + table.target().sql();
    this.identified = condition(from);
    this.delete = "DELETE FROM " + from + " WHERE " + identified;
    this.insert =
        "INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)"
            .formatted(
                table.target().sql(),
                SqlText.identifiers(table.columnNames()),
                SqlText.markers(table.columns().size()));
  }

  /** Whether rows can have equal keys, at least within a transaction. */
  private boolean isAmbiguous() {
    return !table.hasKey() || !table.shape().keyTiming().isEmpty();
  }

  /** The condition for one row, whose parameters are its {@link #identity}. */
  private String condition(String from) {
    List<String> parts = new ArrayList<>();
    if (table.hasKey()) {
      Arrays.stream(table.identifying())
          .mapToObj(table.columns()::get)
          .forEach(
              column -> parts.add(SqlText.identifier(column.name()) + " = " + parameter(column)));
    }
    if (!isAmbiguous()) {
      return String.join(" AND ", parts);
    }
    // Texts are compared, because equality may ignore differences, such as that of 1.0 and 1.00.
    table
        .columns()
        .forEach(column ->
            parts.add(
                "%s::text COLLATE \"C\" IS NOT DISTINCT FROM %s::text"
                    .formatted(SqlText.identifier(column.name()), parameter(column))));
    return "ctid = (SELECT ctid FROM %s WHERE %s LIMIT 1)"
        .formatted(from, String.join(" AND ", parts));
  }

  private List<@Nullable String> identity(Row row) {
    List<@Nullable String> values = new ArrayList<>(table.identity(row).values());
    if (table.hasKey() && isAmbiguous()) {
      values.addAll(row.values());
    }
    return values;
  }

  private static String parameter(Column column) {
    return "CAST(CAST(? AS text) AS " + column.type().withoutCollation() + ")";
  }

  void insert(Row row) throws SQLException {
    add(insert, row, row.values());
  }

  void delete(Row before) throws SQLException {
    add(delete, before, identity(before));
  }

  void update(Change.Update change) throws SQLException {
    Row key = table.identity(change.before());
    BitSet assigned = new BitSet();
    assigned.set(0, table.columns().size());
    assigned.andNot(change.omitted());
    // An update that assigns nothing else still has to find its row.
    if (key.equals(table.identity(change.after())) && assigned.cardinality() > key.size()) {
      Arrays.stream(table.identifying()).forEach(assigned::clear);
    }
    if (assigned.stream().anyMatch(position -> table.columns().get(position).isAlwaysIdentity())) {
      replace(change);
    } else {
      List<@Nullable String> parameters =
          new ArrayList<>(change.after().select(assigned.stream().toArray()).values());
      parameters.addAll(identity(change.before()));
      add(updates.computeIfAbsent(assigned, this::updateSql), change.after(), parameters);
    }
  }

  private String updateSql(BitSet assigned) {
    List<String> names =
        assigned.stream().mapToObj(position -> table.columns().get(position).name()).toList();
    return "UPDATE %s%s SET %s WHERE %s"
        .formatted(
            table.only(),
            table.target().sql(),
            SqlText.join(names, name -> SqlText.identifier(name) + " = ?", ", "),
            identified);
  }

  private void replace(Change.Update change) throws SQLException {
    Row after = change.after();
    if (!change.omitted().isEmpty()) {
      int[] omitted = change.omitted().stream().toArray();
      Row stored =
          find(table.identifying(), table.identity(change.before()))
              .orElseThrow(() -> missing(change.before()));
      after = after.with(omitted, stored.select(omitted));
    }
    delete(change.before());
    insert(after);
  }

  /** Some row that has these values, none of them NULL, at these positions. */
  Optional<Row> find(int[] positions, Row values) throws SQLException {
    flush();
    List<String> conditions = new ArrayList<>();
    for (int i = 0; i < positions.length; i++) {
      conditions.add(
          SqlText.identifier(table.columns().get(positions[i]).name())
              + " = "
              + SqlText.literal(values.text(i)));
    }
    List<Row> rows = new ArrayList<>();
    Target.read(
        session,
        Target.allRows(table) + " WHERE " + String.join(" AND ", conditions) + " LIMIT 1",
        rows::add);
    return rows.stream().findFirst();
  }

  /** Adds a statement to the batch. The row is for error messages. */
  private void add(String sql, Row row, List<@Nullable String> parameters) throws SQLException {
    if (!sql.equals(batchSql)) {
      flush();
      batchSql = sql;
    }
    PreparedStatement statement = statements.get(sql);
    if (statement == null) {
      statement = session.jdbc().prepareStatement(sql);
      statements.put(sql, statement);
    }
    for (int i = 0; i < parameters.size(); i++) {
      String value = parameters.get(i);
      statement.setString(i + 1, value);
      batchCharacters += value == null ? 0 : value.length();
    }
    statement.addBatch();
    batch.add(row);
    if (batch.size() == BATCH_ROWS || batchCharacters > BATCH_CHARACTERS) {
      flush();
    }
  }

  void flush() throws SQLException {
    if (batch.isEmpty()) {
      return;
    }
    int[] counts;
    try {
      counts = requireNonNull(statements.get(batchSql)).executeBatch();
    } catch (SQLException e) {
      String state = String.valueOf(e.getSQLState());
      if (state.startsWith("22") || state.startsWith("23") || state.startsWith("54")) {
        throw explain(e).inLogOf(table);
      }
      throw e;
    }
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] == 0) {
        throw missing(batch.get(i));
      } else if (counts[i] != 1) {
        throw new MigrationException(
            "%s: the change matches %s rows of the target. %s"
                .formatted(
                    table.describe(batch.get(i)),
                    counts[i],
                    MigrationException.recopy(table.source())));
      }
    }
    batch.clear();
    batchCharacters = 0;
  }

  private MigrationException missing(Row row) {
    return new MigrationException(
        table.describe(row)
            + ": the source has changed a row that the target lacks. "
            + MigrationException.recopy(table.source()));
  }

  /** Finds the row and the column that a failure is about. */
  private MigrationException explain(SQLException failure) {
    String reason = MigrationException.reason(failure);
    int done =
        failure instanceof BatchUpdateException partial ? partial.getUpdateCounts().length : 0;
    if (String.valueOf(failure.getSQLState()).startsWith("54")) {
      Row row =
          Collections.max(
              batch, Comparator.comparingInt(each -> each.text(longest(each)).length()));
      return MigrationException.ofValue(table, table.columns().get(longest(row)), row, reason);
    }
    List<Row> suspects = batch.subList(Math.min(done, batch.size() - 1), batch.size());
    for (Row row :
        String.valueOf(failure.getSQLState()).startsWith("22") ? suspects : List.<Row>of()) {
      for (int i = 0; i < row.size(); i++) {
        Column column = table.columns().get(i);
        if (row.get(i) != null && reason.contains("'" + row.get(i) + "' is no value")) {
          return MigrationException.ofValue(table, column, row, reason);
        }
        try {
          session.rows("SELECT " + parameter(column), row.get(i));
        } catch (SQLException e) {
          return MigrationException.ofValue(table, column, row, MigrationException.reason(e));
        }
      }
    }
    return new MigrationException(table.describe(suspects.getFirst()) + ": " + reason, failure);
  }

  private static int longest(Row row) {
    return IntStream.range(0, row.size())
        .boxed()
        .max(Comparator.comparingInt(i -> row.text(i).length()))
        .orElseThrow();
  }

  @Override
  public void close() throws SQLException {
    for (PreparedStatement statement : statements.values()) {
      statement.close();
    }
  }
}
