package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.RowType;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a statement changes in the objects that stored texts can use. Confined to one thread. */
public final class CatalogDifference {
  /** Such a name has no escaped spelling in a stored text. */
  private static final Pattern PLAIN_NAME = Pattern.compile("\\w+");

  private final Catalog before;
  private final Catalog after;
  private final Set<Long> changed = new TreeSet<>();
  private final Set<Long> retyped = new TreeSet<>();
  private final Map<Reference, String> renamed = new HashMap<>();
  private final Set<String> newColumns = new HashSet<>();

  /** Compares a catalog with itself after some changes; raises what applying them would. */
  public CatalogDifference(Catalog before, List<CatalogChange> changes) {
    this.before = before;
    this.after = before.after(changes);
    for (CatalogChange change : changes) {
      if (DependencyGraph.replacedBy(change, before) instanceof SchemaMember old) {
        SchemaMember now = SchemaMember.of(after, old.id());
        // The dependents of a replaced view or graph pass to its successor.
        boolean replaces =
            change instanceof CatalogChange.CreateView
                || change instanceof CatalogChange.CreateGraph;
        if (now == null ? !replaces : compare(old, now)) {
          changed.add(old.id());
        }
      }
    }
  }

  private boolean compare(SchemaMember old, SchemaMember now) {
    List<String> was = columnsOf(old);
    List<String> is = columnsOf(now);
    is.stream().filter(name -> !was.contains(name)).forEach(newColumns::add);
    if (old instanceof TableDefinition table && now instanceof TableDefinition other) {
      compareColumns(table, other);
    } else if (was.size() == is.size()) {
      IntStream.range(0, was.size())
          .forEach(i -> renamed.put(new Reference(old.id(), was.get(i)), is.get(i)));
    }
    if (old instanceof TypeDefinition type
        && now instanceof TypeDefinition other
        && (type.type().row() != null || !lostLabels(old.id()).isEmpty())
        && !type.type().equals(other.type())) {
      retyped.add(old.id());
    }
    boolean reattached = before.partitioned(old.id()) != null && !old.equals(now);
    return reattached
        || retyped.contains(old.id())
        || !was.equals(is)
        || !old.name().equals(now.name());
  }

  /** A converted column has a new id and its old name. */
  private void compareColumns(TableDefinition old, TableDefinition now) {
    for (ColumnDefinition column : old.visibleColumns()) {
      int ordinal =
          now.ordinalOf(column.id()) < 0
              ? now.columnOrdinal(column.name())
              : now.ordinalOf(column.id());
      if (ordinal >= 0) {
        renamed.put(new Reference(old.id(), column.name()), now.columns().get(ordinal).name());
        if (!column.type().equals(now.columns().get(ordinal).type())) {
          retyped.add(old.id());
        }
      }
    }
  }

  /** The visible columns of a relation, or the fields of a type. */
  public static List<String> columnsOf(@Nullable SchemaMember object) {
    return switch (object) {
      case TableDefinition table ->
          table.visibleColumns().stream().map(ColumnDefinition::name).toList();
      case ViewDefinition view -> view.columnNames();
      case TypeDefinition type when type.type().row() instanceof RowType row ->
          row.fields().stream().map(RowType.Field::name).toList();
      case null, default -> List.of();
    };
  }

  public Catalog after() {
    return after;
  }

  /** The ids of the objects that are dropped or renamed, or whose columns or labels change. */
  public Set<Long> changed() {
    return Collections.unmodifiableSet(changed);
  }

  /** Those of them whose values get another type. */
  public Set<Long> retyped() {
    return Collections.unmodifiableSet(retyped);
  }

  /** The name of a column or field afterwards. */
  public String nameOf(Reference column) {
    return renamed.getOrDefault(column, column.name());
  }

  /** Whether an object or a column is dropped, or gets another name or type. */
  public boolean affects(Reference used) {
    long id = used.objectId();
    return changed.contains(id)
        && (retyped.contains(id)
            || !nameOf(used).equals(used.name())
            || !(SchemaMember.of(before, id) instanceof SchemaMember old
                && SchemaMember.of(after, id) instanceof SchemaMember now
                && old.name().equals(now.name())));
  }

  /**
   * Whether all that changes are the name of a table and which columns it has, and a text cannot
   * contain the table's name or that of a column that comes, goes or is renamed.
   */
  public boolean changesOnlyNamesOutsideOf(long tableId, String sql) {
    if (!changed.equals(Set.of(tableId))
        || !retyped.isEmpty()
        || !(before.table(tableId) instanceof TableDefinition old)
        || !(after.table(tableId) instanceof TableDefinition now)
        || old.partitioning() != null) {
      return false;
    }
    String text = sql.toLowerCase(Locale.ROOT);
    Stream<String> lost =
        old.visibleColumns().stream()
            .filter(column ->
                now.ordinalOf(column.id()) < 0
                    || !nameOf(new Reference(tableId, column.name())).equals(column.name()))
            .map(ColumnDefinition::name);
    return Stream.of(Stream.of(old.name().name(), now.name().name()), lost, newColumns.stream())
        .flatMap(names -> names)
        .allMatch(name ->
            PLAIN_NAME.matcher(name).matches() && !text.contains(name.toLowerCase(Locale.ROOT)));
  }

  /** Whether any relation gets a column of a name. */
  public boolean isNewColumn(String name) {
    return newColumns.contains(name);
  }

  /** The old texts of the renamed labels of an enumeration. */
  public List<String> lostLabels(long typeId) {
    return before.type(typeId) instanceof TypeDefinition old
            && old.type().enumeration() instanceof EnumType was
            && after.type(typeId) instanceof TypeDefinition now
            && now.type().enumeration() instanceof EnumType is
        ? was.labels().stream()
            .map(EnumType.Label::text)
            .filter(label -> is.position(label) < 0)
            .toList()
        : List.of();
  }

  /** A type with the labels and fields that it has afterwards. */
  public DataType current(DataType type) {
    DataType result = type;
    for (long id : retyped) {
      if (after.type(id) instanceof TypeDefinition now) {
        result = result.with(now.type());
      }
    }
    return result;
  }
}
