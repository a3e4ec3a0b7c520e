package io.phenixdb.sqltests.reference;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The tables that a statement changes, as lists of rows with their keys and foreign keys. Confined
 * to one evaluation.
 */
final class Contents {
  private final Tables tables;
  private final Scalars scalars;
  private final Choices choices;

  /** By table, and then by row id. */
  private final Map<TableDefinition, Map<Long, Row>> changed = new LinkedHashMap<>();

  private final Deque<Change> changes = new ArrayDeque<>();

  /** The ids of new rows count up from one that no stored row has. */
  private long lastId = Long.MIN_VALUE;

  /** A row that was deleted or updated. */
  private record Change(TableDefinition table, long id, Row before, @Nullable Row after) {}

  Contents(Evaluation evaluation) {
    this.tables = evaluation.tables();
    this.scalars = evaluation.scalars();
    this.choices = evaluation.choices();
  }

  Map<TableDefinition, Map<Long, Row>> changed() {
    return changed;
  }

  Map<Long, Row> of(TableDefinition table) {
    return changed.computeIfAbsent(table, this::read);
  }

  private Map<Long, Row> read(TableDefinition table) {
    Catalog catalog = tables.catalog();
    if (!catalog.triggersOf(table.id()).isEmpty()) {
      throw new NotEvaluated(Expectation.TRIGGERS);
    }
    if (table.validTime() != null
        || catalog.indexesOf(table.id()).stream().anyMatch(index -> index.constraint() != null)) {
      throw new NotEvaluated("a period, an exclusion constraint or a deferrable key");
    }
    if (!table.equals(catalog.table(table.name()))
        || (table.versioning() instanceof SystemVersioning history
            && table.visibleColumns().stream().anyMatch(history::isOf))) {
      throw new NotEvaluated("a change of history, or of a table that shows its period");
    }
    int width = table.columns().size();
    Map<Long, Row> rows = new LinkedHashMap<>();
    tables
        .rows(table)
        .forEach(row -> rows.put((Long) requireNonNull(row.get(width)), row.slice(0, width)));
    return rows;
  }

  /** Whether a row has been updated or deleted. */
  boolean isChanged(TableDefinition table, long id) {
    return changes.stream().anyMatch(change -> change.id() == id && change.table().equals(table));
  }

  long insert(TableDefinition table, Row row) {
    of(table).put(++lastId, row);
    return lastId;
  }

  void update(TableDefinition table, long id, Row row) {
    changes.add(new Change(table, id, requireNonNull(of(table).put(id, row)), row));
  }

  void delete(TableDefinition table, long id) {
    changes.add(new Change(table, id, requireNonNull(of(table).remove(id)), null));
  }

  /** The ids of the rows that have the same key as a row. */
  List<Long> holders(TableDefinition table, KeyDefinition key, Row row) {
    return of(table).entrySet().stream()
        .filter(other -> collide(table, key, row, other.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean collide(TableDefinition table, KeyDefinition key, Row row, Row other) {
    Row wanted = row.select(key.columns());
    return (!wanted.hasNull() || (key.nullsNotDistinct() && !key.companion()))
        && scalars.same(types(table, key.columns()), wanted, other.select(key.columns()));
  }

  /** Whether an update gives its row a key that another updated row had. */
  private boolean takesKey(Change change) {
    TableDefinition table = change.table();
    return change.after() instanceof Row after
        && changes.stream()
            .filter(other ->
                other.table().equals(table) && other.id() != change.id() && other.after() != null)
            .anyMatch(other ->
                table.keys().stream().anyMatch(key -> collide(table, key, after, other.before())));
  }

  /**
   * Lets a MERGE fail if a row that it wrote has the old key of another row that it changed. As in
   * PostgreSQL, the order of the rows decides whether that key is free yet.
   */
  void allowKeyConflicts(TableDefinition table, Set<Long> touched) {
    for (Change change : changes) {
      if (change.table().equals(table)
          && table.keys().stream()
              .flatMap(key -> holders(table, key, change.before()).stream())
              .anyMatch(id -> id != change.id() && touched.contains(id))
          && choices.either()) {
        throw new Violation(SqlState.UNIQUE_VIOLATION, "a key that another merged row had");
      }
    }
  }

  /** Whether a foreign key without an action refers to a deleted row. */
  private boolean leavesChild(Change change) {
    return change.after() == null
        && tables.catalog().tables().values().stream()
            .anyMatch(child ->
                child
                    .foreignKeysTo(change.table().id())
                    .filter(key -> key.onDelete() == ReferentialAction.NO_ACTION)
                    .anyMatch(key ->
                        of(child).values().stream()
                            .anyMatch(row -> refers(child, key, row, change.before()))));
  }

  /** Runs the referential actions, and then checks the constraints of all changed tables. */
  void finish() {
    // As in PostgreSQL, the order of the rows decides whether these two conflicts are over yet.
    if (changes.stream().anyMatch(this::takesKey) && choices.either()) {
      throw new Violation(SqlState.UNIQUE_VIOLATION, "a key that another updated row had");
    }
    while (!changes.isEmpty()) {
      if (changes.stream().anyMatch(this::leavesChild) && choices.either()) {
        throw new Violation(SqlState.FOREIGN_KEY_VIOLATION, "a row that an action may yet change");
      }
      // An action may give a row the old key of another parent, so all children are found first.
      List<Runnable> actions = new ArrayList<>();
      for (Change change : changes) {
        for (TableDefinition child : tables.catalog().tables().values()) {
          child
              .foreignKeysTo(change.table().id())
              .forEach(key -> addActions(change, child, key, actions));
        }
      }
      changes.clear();
      actions.forEach(Runnable::run);
    }
    for (TableDefinition table : List.copyOf(changed.keySet())) {
      for (Row row : of(table).values()) {
        for (KeyDefinition key : table.keys()) {
          if (holders(table, key, row).size() > 1) {
            throw new Violation(SqlState.UNIQUE_VIOLATION, key.name());
          }
        }
        table.foreignKeys().forEach(key -> requireParent(table, key, row));
      }
    }
  }

  private void addActions(
      Change change, TableDefinition child, ForeignKeyDefinition key, List<Runnable> actions) {
    Row oldKey = change.before().select(key.referencedColumns());
    Row newKey = change.after() instanceof Row after ? after.select(key.referencedColumns()) : null;
    if (!oldKey.equals(newKey)) {
      of(child)
          .forEach((id, row) -> {
            if (refers(child, key, row, change.before())) {
              actions.add(() -> act(child, id, key, newKey));
            }
          });
    }
  }

  /** Acts on a row whose parent has got a new key, or has been deleted if that is null. */
  private void act(TableDefinition child, long id, ForeignKeyDefinition key, @Nullable Row newKey) {
    if (!of(child).containsKey(id)) {
      return;
    }
    switch (newKey == null ? key.onDelete() : key.onUpdate()) {
      case null -> {}
      case NO_ACTION -> {}
      case RESTRICT -> throw new Violation(SqlState.FOREIGN_KEY_VIOLATION, key.name());
      case SET_DEFAULT -> throw new NotEvaluated("ON DELETE SET DEFAULT");
      case SET_NULL -> {
        List<Integer> columns = newKey == null ? key.columnsSetOnDelete() : key.columns();
        assign(child, id, columns, Row.nulls(columns.size()));
      }
      case CASCADE -> {
        if (newKey == null) {
          delete(child, id);
        } else {
          Row values =
              scalars.convert(
                  newKey, types(parent(key), key.referencedColumns()), types(child, key.columns()));
          assign(child, id, key.columns(), values);
        }
      }
    }
  }

  private void assign(TableDefinition table, long id, List<Integer> columns, Row values) {
    if (!table.checks().isEmpty()
        || table.partitioning() != null
        || table.columns().stream()
            .anyMatch(each -> each.hasDomain() || (each.isGenerated() && !each.isHidden()))) {
      throw new NotEvaluated("a referential action on a table with checks or generated columns");
    }
    Row old = requireNonNull(of(table).get(id));
    Row row =
        Row.of(old.width(), i -> columns.contains(i) ? values.get(columns.indexOf(i)) : old.get(i));
    requireValues(table, row);
    update(table, id, row);
  }

  static void requireValues(TableDefinition table, Row row) {
    for (int i = 0; i < row.width(); i++) {
      ColumnDefinition column = table.columns().get(i);
      if (row.get(i) == null && !column.nullable() && !column.isHidden()) {
        throw new Violation(SqlState.NOT_NULL_VIOLATION, column.name());
      }
    }
  }

  private void requireParent(TableDefinition child, ForeignKeyDefinition key, Row row) {
    Row values = row.select(key.columns());
    boolean exempt = key.matchFull() ? values.equals(Row.nulls(values.width())) : values.hasNull();
    if (!exempt && parentRows(key).stream().noneMatch(parent -> refers(child, key, row, parent))) {
      throw new Violation(SqlState.FOREIGN_KEY_VIOLATION, key.name());
    }
  }

  private TableDefinition parent(ForeignKeyDefinition key) {
    if (key.deferrable() || key.notValid() || key.childDisabled() || key.parentDisabled()) {
      throw new NotEvaluated("a foreign key that is deferrable, disabled or not valid");
    }
    return requireNonNull(tables.catalog().table(key.referencedTableId()));
  }

  private Collection<Row> parentRows(ForeignKeyDefinition key) {
    TableDefinition parent = parent(key);
    return changed.containsKey(parent) ? of(parent).values() : tables.rows(parent);
  }

  private static List<DataType> types(TableDefinition table, List<Integer> columns) {
    return columns.stream().map(Tables.typesOf(table)::get).toList();
  }

  private boolean refers(TableDefinition child, ForeignKeyDefinition key, Row row, Row parentRow) {
    List<DataType> own = types(child, key.columns());
    List<DataType> referenced = types(parent(key), key.referencedColumns());
    return IntStream.range(0, own.size())
        .allMatch(i ->
            row.get(key.columns().get(i)) instanceof Object value
                && parentRow.get(key.referencedColumns().get(i)) instanceof Object target
                && refers(value, own.get(i), target, referenced.get(i)));
  }

  /** The type of the referenced key decides whether trailing blanks count. */
  private boolean refers(Object value, DataType own, Object target, DataType referenced) {
    if (referenced.hasNondeterministicCollation()) {
      throw new NotEvaluated("a foreign key with a nondeterministic collation");
    }
    if (own.isText() && referenced.isText()) {
      boolean padded = referenced.kind() == TypeKind.CHAR;
      return text(value, padded || own.kind() == TypeKind.CHAR).equals(text(target, padded));
    }
    DataType common = own.isNumeric() && !own.equals(referenced) ? DataType.NUMERIC : referenced;
    return scalars.same(
        common, scalars.convert(value, own, common), scalars.convert(target, referenced, common));
  }

  private static String text(Object value, boolean trimmed) {
    String text = new String((byte[]) value, StandardCharsets.UTF_8);
    return trimmed ? text.replaceFirst(" +\\z", "") : text;
  }
}
