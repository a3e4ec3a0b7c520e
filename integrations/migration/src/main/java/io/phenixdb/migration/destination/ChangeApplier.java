package io.phenixdb.migration.destination;

import static java.util.Objects.requireNonNull;

import io.phenixdb.migration.model.Cascade;
import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes in a replica session, where neither triggers nor foreign keys act: the log
 * already has their effects. The exception is the referential actions that a source does not log,
 * which are repeated here. Confined to one thread; its statements end with the session.
 */
public final class ChangeApplier implements ChangeSink {
  private final SqlConnection session;
  private final List<Cascade> cascades;
  private final Map<TableName, Table> tables = new HashMap<>();
  private final Map<Table, TableWriter> writers = new HashMap<>();

  public ChangeApplier(SqlConnection session, List<Table> migrated, List<Cascade> cascades) {
    this.session = session;
    this.cascades = cascades;
    migrated.forEach(table -> tables.put(table.source(), table));
  }

  private TableWriter writer(Table table) {
    return writers.computeIfAbsent(table, _ -> new TableWriter(session, table));
  }

  @Override
  public void apply(Change change) throws SQLException {
    TableWriter writer = writer(change.table());
    switch (change) {
      case Change.Insert insert -> writer.insert(insert.row());
      case Change.Update update -> {
        writer.update(update);
        cascade(change, update.before(), update.after());
      }
      case Change.Delete delete -> {
        writer.delete(delete.before());
        cascade(change, delete.before(), null);
      }
      case Change.Truncate truncate -> {
        writer.flush();
        // TRUNCATE would refuse a table that a foreign key references.
        session.execute("DELETE FROM " + change.table().only() + truncate.relation().sql());
      }
    }
  }

  private void cascade(Change change, Row before, @Nullable Row after) throws SQLException {
    for (Cascade cascade : cascades) {
      Cascade.Action action = cascade.actionFor(change);
      if (action == Cascade.Action.NONE) {
        continue;
      }
      int[] referenced = change.table().positions(cascade.parentColumns());
      Row old = before.select(referenced);
      if (old.values().contains(null)) {
        continue;
      }
      Row replacement =
          action == Cascade.Action.SET_NULL
              ? new Row(new String[referenced.length])
              : after == null ? null : after.select(referenced);
      applyToChildren(cascade, old, replacement);
    }
  }

  /** Takes one row at a time, because a nested action can change the other ones. */
  private void applyToChildren(Cascade cascade, Row old, @Nullable Row replacement)
      throws SQLException {
    Table child = requireNonNull(tables.get(cascade.child()));
    int[] referencing = child.positions(cascade.childColumns());
    Optional<Row> found;
    while ((found = writer(child).find(referencing, old)).isPresent()) {
      Row row = found.get();
      apply(
          replacement == null
              ? new Change.Delete(child, row, true)
              : new Change.Update(
                  child, row, row.with(referencing, replacement), new BitSet(), true));
    }
  }

  @Override
  public void flush() throws SQLException {
    for (TableWriter writer : writers.values()) {
      writer.flush();
    }
  }
}
