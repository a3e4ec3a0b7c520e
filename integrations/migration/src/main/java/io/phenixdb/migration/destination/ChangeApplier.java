package io.phenixdb.migration.destination;

import io.phenixdb.migration.model.Cascade;
import io.phenixdb.migration.model.Change;
import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.model.TableName;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes in a replica session, where neither triggers nor foreign keys act: the log
 * already has their effects. The exception is the referential actions that a source does not log,
 * which are repeated here. Confined to one thread; its statements end with the session.
 */
public final class ChangeApplier implements ChangeSink {
  private final SqlConnection session;
  private final Map<TableName, List<Cascade>> byParent;
  private final Collator collator;
  private final Map<Cascade, Spellings> spellings = new HashMap<>();
  private final Map<TableName, Table> tables = new HashMap<>();
  private final Map<Table, TableWriter> writers = new HashMap<>();

  /**
   * For each child table, the references whose parents this transaction has deleted. A DELETE of
   * several tables can log such a child row afterwards, as it was before the action.
   */
  private final Map<Table, Map<Cascade, Set<Row>>> orphaned = new HashMap<>();

  /** Gives strings equal keys if a collation of the source holds them equal. */
  public interface Collator {
    List<String> keys(String collation, List<String> strings) throws SQLException;
  }

  /** An applier for which changes of other than the migrated tables only set off their actions. */
  public ChangeApplier(
      SqlConnection session, List<Table> migrated, List<Cascade> cascades, Collator collator) {
    this.session = session;
    this.collator = collator;
    this.byParent = cascades.stream().collect(Collectors.groupingBy(Cascade::parent));
    migrated.forEach(table -> tables.put(table.source(), table));
  }

  private TableWriter writer(Table table) {
    return writers.computeIfAbsent(table, _ -> new TableWriter(session, table));
  }

  @Override
  public void begin() {
    orphaned.clear();
  }

  @Override
  public void apply(Change change) throws SQLException {
    Table table = change.table();
    if (!(change instanceof Change.Delete delete)) {
      orphaned.remove(table);
      applyWithActions(change);
      return;
    }
    Row row = delete.before();
    for (Map.Entry<Cascade, Set<Row>> done : orphaned.getOrDefault(table, Map.of()).entrySet()) {
      int[] referencing = table.positions(done.getKey().childColumns());
      if (done.getValue().contains(row.select(referencing))) {
        if (done.getKey().onDelete() == Cascade.Action.CASCADE) {
          return;
        }
        row = row.with(referencing, new Row(new String[referencing.length]));
      }
    }
    applyWithActions(new Change.Delete(table, row, delete.cascades()));
  }

  private void applyWithActions(Change change) throws SQLException {
    if (tables.containsKey(change.table().source())) {
      write(change);
    }
    spellings.values().forEach(each -> each.observe(change));
    if (change instanceof Change.Update update) {
      cascade(change, update.before(), update.after());
    } else if (change instanceof Change.Delete delete) {
      cascade(change, delete.before(), null);
    }
  }

  private void write(Change change) throws SQLException {
    TableWriter writer = writer(change.table());
    switch (change) {
      case Change.Insert insert -> writer.insert(insert.row());
      case Change.Update update -> writer.update(update);
      case Change.Delete delete -> writer.delete(delete.before());
      case Change.Truncate truncate -> {
        writer.flush();
        // TRUNCATE would refuse a table that a foreign key references.
        session.execute("DELETE FROM " + change.table().only() + truncate.relation().sql());
      }
    }
  }

  private void cascade(Change change, Row before, @Nullable Row after) throws SQLException {
    for (Cascade cascade : byParent.getOrDefault(change.table().source(), List.of())) {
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
      for (Row spelling : spellings(cascade, old)) {
        if (!spelling.equals(replacement)) {
          applyToChildren(cascade, spelling, replacement);
        }
        if (after == null) {
          orphaned
              .computeIfAbsent(child(cascade), _ -> new HashMap<>())
              .computeIfAbsent(cascade, _ -> new HashSet<>())
              .add(spelling);
        } else {
          orphaned.remove(child(cascade));
        }
      }
    }
  }

  private Table child(Cascade cascade) {
    Table child = tables.get(cascade.child());
    if (child == null) {
      throw new MigrationException(
          "a change of table %s cascades through the excluded table %s, whose rows the log omits. %s"
              .formatted(
                  cascade.parent(), cascade.child(), MigrationException.recopy(cascade.child())));
    }
    return child;
  }

  private List<Row> spellings(Cascade cascade, Row value) throws SQLException {
    if (cascade.collations().stream().allMatch(String::isEmpty)) {
      return List.of(value);
    }
    flush();
    return spellings
        .computeIfAbsent(
            cascade,
            _ -> new Spellings(cascade, child(cascade), tables.get(cascade.parent()), collator))
        .of(value, session);
  }

  /** Takes one row at a time, because a nested action can change the other ones. */
  private void applyToChildren(Cascade cascade, Row old, @Nullable Row replacement)
      throws SQLException {
    Table child = child(cascade);
    int[] referencing = child.positions(cascade.childColumns());
    Optional<Row> found;
    while ((found = writer(child).find(referencing, old)).isPresent()) {
      Row row = found.get();

      applyWithActions(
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
