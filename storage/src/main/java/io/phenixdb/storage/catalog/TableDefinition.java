package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A base table. Immutable; ALTER TABLE makes a new definition with the same id.
 *
 * @param id unique among all catalog objects, never used again
 * @param columns in order of their ordinals
 * @param primaryKey or null
 * @param uniqueKeys the other enforced keys (UNIQUE constraints and unique indexes)
 * @param tiering or null when the engine places rows itself
 * @param query for a materialized view, the query that REFRESH fills it from; else null
 * @param onCommit for a temporary table that does not keep its rows, what happens; else null
 * @param versioning for a table that keeps its history, where and how; else null
 * @param validTime for a table with a period of its own, that period; else null
 * @param continuous for a materialized view that follows its sources, how; else null
 * @param partitioning for a table with partitions, which they are; else null
 * @param lineage for a table that inherits others or is of a type, which they are; else null
 * @param foreign for a foreign table, where its rows are; else null
 * @param unpopulated whether it is a materialized view WITH NO DATA, which cannot be read
 */
public record TableDefinition(
    long id,
    QualifiedName name,
    List<ColumnDefinition> columns,
    @Nullable KeyDefinition primaryKey,
    List<KeyDefinition> uniqueKeys,
    List<ForeignKeyDefinition> foreignKeys,
    List<CheckDefinition> checks,
    @Nullable TieringDefinition tiering,
    @Nullable String comment,
    @Nullable String query,
    @Nullable OnCommit onCommit,
    @Nullable SystemVersioning versioning,
    @Nullable ValidTime validTime,
    @Nullable ContinuousAggregate continuous,
    @Nullable Partitioning partitioning,
    @Nullable Lineage lineage,
    @Nullable ForeignTable foreign,
    @NotSent boolean unpopulated)
    implements SchemaMember {
  public TableDefinition {
    foreign = foreign == null ? null : foreign.retaining(columns);
    lineage = Lineage.NONE.equals(lineage) ? null : lineage;
    columns = List.copyOf(columns);
    uniqueKeys = List.copyOf(uniqueKeys);
    foreignKeys = List.copyOf(foreignKeys);
    checks = List.copyOf(checks);
  }

  /** A table that its users fill. */
  public TableDefinition(
      long id,
      QualifiedName name,
      List<ColumnDefinition> columns,
      @Nullable KeyDefinition primaryKey,
      List<KeyDefinition> uniqueKeys,
      List<ForeignKeyDefinition> foreignKeys,
      List<CheckDefinition> checks,
      @Nullable TieringDefinition tiering,
      @Nullable String comment) {
    this(
        id,
        name,
        columns,
        primaryKey,
        uniqueKeys,
        foreignKeys,
        checks,
        tiering,
        comment,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        null,
        false);
  }

  /** The table with other columns in the place of its own. */
  public TableDefinition withColumns(List<ColumnDefinition> others) {
    return changed(copy -> copy.columns = others);
  }

  /** The table with other foreign keys in the place of its own. */
  public TableDefinition withForeignKeys(List<ForeignKeyDefinition> others) {
    return changed(copy -> copy.foreignKeys = others);
  }

  /** A system-versioned table whose history is complete from another time on. */
  public TableDefinition withHistorySince(long micros) {
    return with(Objects.requireNonNull(versioning).since(micros), continuous, unpopulated);
  }

  /** A continuous aggregate whose final buckets outlast the retention rule of its source. */
  public TableDefinition keepingFinalBuckets() {
    return with(versioning, Objects.requireNonNull(continuous).keepingFinalBuckets(), unpopulated);
  }

  /** A materialized view after a refresh with or without data. */
  public TableDefinition populated(boolean withData) {
    return with(versioning, continuous, !withData);
  }

  private TableDefinition with(
      @Nullable SystemVersioning history,
      @Nullable ContinuousAggregate aggregate,
      boolean withoutData) {
    return changed(copy -> {
      copy.versioning = history;
      copy.continuous = aggregate;
      copy.unpopulated = withoutData;
    });
  }

  /** The step of its TIERING clause that deletes rows, or null. */
  public TieringDefinition.@Nullable Step retention() {
    return tiering == null ? null : TieringDefinition.retention(tiering.steps());
  }

  /** The ordinal of a column, or -1. Linear in the number of columns. */
  public int columnOrdinal(String columnName) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).name().equals(columnName)) {
        return i;
      }
    }
    return -1;
  }

  /** The ordinal of the column with an id, or -1. Linear in the number of columns. */
  public int ordinalOf(int columnId) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).id() == columnId) {
        return i;
      }
    }
    return -1;
  }

  /** The names of the start and the end of its period of a name; empty if it has none. */
  public List<String> periodColumns(String period) {
    return validTime == null || !validTime.name().equals(period)
        ? List.of()
        : Stream.of(validTime.startColumnId(), validTime.endColumnId())
            .map(columnId -> columns.get(ordinalOf(columnId)).name())
            .toList();
  }

  /** The check of a name, or null. */
  public @Nullable CheckDefinition check(String checkName) {
    return checks.stream().filter(check -> check.name().equals(checkName)).findFirst().orElse(null);
  }

  /** The columns that users see. */
  public List<ColumnDefinition> visibleColumns() {
    return columns.stream().filter(column -> !column.isHidden()).toList();
  }

  /** The columns that users see in the partition of a view, in its order. */
  public List<ColumnDefinition> visibleColumns(long viewId) {
    Partitioning.Partition partition = partitioning == null ? null : partitioning.ofView(viewId);
    List<Integer> order = partition == null ? List.of() : partition.columnOrder();
    return visibleColumns().stream()
        .sorted(
            Comparator.comparingInt(
                column -> order.contains(column.id()) ? order.indexOf(column.id()) : order.size()))
        .toList();
  }

  /** The ids of all columns, in order of their ordinals; a new array. */
  public int[] columnIds() {
    int[] ids = new int[columns.size()];
    for (int i = 0; i < ids.length; i++) {
      ids[i] = columns.get(i).id();
    }
    return ids;
  }

  /** Number of {@link #keys}. */
  public int keyCount() {
    return uniqueKeys.size() + (primaryKey == null ? 0 : 1);
  }

  /** One of {@link #keys}, without making the list. */
  public KeyDefinition key(int index) {
    if (primaryKey == null) {
      return uniqueKeys.get(index);
    }
    return index == 0 ? primaryKey : uniqueKeys.get(index - 1);
  }

  /** All enforced keys: the primary key first when there is one. */
  public List<KeyDefinition> keys() {
    if (primaryKey == null) {
      return uniqueKeys;
    }
    java.util.ArrayList<KeyDefinition> keys = new java.util.ArrayList<>();
    keys.add(primaryKey);
    keys.addAll(uniqueKeys);
    return keys;
  }

  /** The keys that users have declared: those of {@link #keys} that are no companions. */
  public List<KeyDefinition> declaredKeys() {
    return keys().stream().filter(key -> !key.companion()).toList();
  }

  /** Whether any column has a collation whose order is not that of code points. */
  public boolean hasLinguisticColumns() {
    for (ColumnDefinition column : columns) {
      if (column.type().isLinguistic()) {
        return true;
      }
    }
    return false;
  }

  /** Whether its rows are in another database. */
  public boolean isForeign() {
    return foreign != null;
  }

  /** The highest id of its columns, its history table and its table of stale ranges. */
  public long maxPartId() {
    return Math.max(
        columns.stream().mapToLong(ColumnDefinition::id).max().orElse(0),
        Math.max(
            versioning == null ? 0 : versioning.historyTableId(),
            continuous == null ? 0 : continuous.staleTableId()));
  }

  /** A partitioned table with other partitions. */
  public TableDefinition withPartitions(List<Partitioning.Partition> others) {
    return changed(copy -> copy.partitioning = Objects.requireNonNull(partitioning).with(others));
  }

  /** Its foreign keys that refer to a table. */
  public Stream<ForeignKeyDefinition> foreignKeysTo(long tableId) {
    return foreignKeys.stream().filter(key -> key.referencedTableId() == tableId);
  }

  /** The components that a copy may change. */
  private final class Copy {
    List<ColumnDefinition> columns = TableDefinition.this.columns;
    List<ForeignKeyDefinition> foreignKeys = TableDefinition.this.foreignKeys;
    @Nullable SystemVersioning versioning = TableDefinition.this.versioning;
    @Nullable ContinuousAggregate continuous = TableDefinition.this.continuous;
    @Nullable Partitioning partitioning = TableDefinition.this.partitioning;
    boolean unpopulated = TableDefinition.this.unpopulated;
  }

  private TableDefinition changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new TableDefinition(
        id,
        name,
        copy.columns,
        primaryKey,
        uniqueKeys,
        copy.foreignKeys,
        checks,
        tiering,
        comment,
        query,
        onCommit,
        copy.versioning,
        validTime,
        copy.continuous,
        copy.partitioning,
        lineage,
        foreign,
        copy.unpopulated);
  }
}
