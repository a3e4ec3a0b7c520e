package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;

/**
 * Columns whose values are recomputed for another type. Steps: (1) a new column takes the place and
 * name of the old one, which moves to the end under a name of its own, and what is built on it
 * goes; (2) an UPDATE fills the new column; (3) the old column goes, and what was built on it is
 * built again. Confined to one planning.
 */
final class ConvertedColumns {
  private static final String OLD = "$old_";

  private final DdlScope scope;
  private final TableDefinition table;

  /** The changes that come first, and may drop indexes for good. */
  private final List<CatalogChange> earlier;

  private final Map<Integer, ColumnDefinition> columns = new LinkedHashMap<>();

  /** The ordinals of the hidden columns that are generated from those. */
  private final Set<Integer> derived = new HashSet<>();

  ConvertedColumns(DdlScope scope, TableDefinition table, List<CatalogChange> earlier) {
    this.earlier = earlier;
    this.scope = scope;
    this.table = table;
  }

  boolean isEmpty() {
    return columns.isEmpty() && derived.isEmpty();
  }

  void add(int ordinal, ColumnDefinition old) {
    columns.put(ordinal, old);
  }

  /** An expression that reads the old values of these columns. */
  SqlNode overOldValues(SqlNode expression) {
    return Calls.withNames(
        expression,
        name ->
            columns.values().stream().anyMatch(column -> name.names.equals(List.of(column.name())))
                ? name.setName(0, old(name.getSimple()))
                : name);
  }

  /** Replaces a hidden column by one that is computed again. */
  void replaceDerived(TableDraft draft, int ordinal) {
    draft.columns.set(
        ordinal,
        draft
            .columns
            .get(ordinal)
            .withId(Math.toIntExact(ColumnPlanner.MAX_COLUMNS + scope.newId())));
    derived.add(ordinal);
  }

  /** What the column with the old values is called meanwhile. */
  private static String old(String column) {
    return OLD + column;
  }

  private boolean concerns(Collection<Integer> ordinals) {
    return ordinals.stream().anyMatch(each -> columns.containsKey(each) || derived.contains(each));
  }

  private List<IndexDefinition> indexes() {
    return scope.catalog().indexesOf(table.id()).stream()
        .filter(index -> concerns(index.allColumns()))
        .filter(index -> !earlier.contains(new CatalogChange.DropIndex(index.id())))
        .toList();
  }

  /** What happens before the new columns are filled. */
  List<CatalogChange> before(TableDraft draft) {
    TableDraft open = new TableDraft(draft.definition());
    columns.forEach((ordinal, old) -> {
      open.columns.set(ordinal, plain(open.columns.get(ordinal)));
      open.columns.add(plain(old).withName(old(old.name())));
    });
    if (open.primaryKey != null && concerns(open.primaryKey.columns())) {
      open.primaryKey = null;
    }
    open.uniqueKeys.removeIf(key -> concerns(key.columns()));
    open.foreignKeys.removeIf(key -> concerns(key.columns()));
    List<CatalogChange> changes = new ArrayList<>();
    indexes().forEach(index -> changes.add(new CatalogChange.DropIndex(index.id())));
    changes.add(new CatalogChange.AlterTable(open.definition()));
    return changes;
  }

  /** What happens when they are filled. */
  List<CatalogChange> after(TableDraft draft) {
    List<CatalogChange> changes = new ArrayList<>();
    // The properties of graphs have moved with the old columns, and return to their ordinals.
    for (PropertyGraphDefinition graph : scope.catalog().graphsOf(table.id())) {
      if (columns.keySet().stream()
          .anyMatch(ordinal -> new OrdinalShift(ordinal).isUsed(graph, table.id()))) {
        changes.add(new CatalogChange.CreateGraph(graph.withId(scope.newId()), true));
      }
    }
    changes.add(new CatalogChange.AlterTable(draft.definition()));
    indexes()
        .forEach(index ->
            changes.add(new CatalogChange.CreateIndex(index.renewed(scope.newId(), index.name()))));
    return changes;
  }

  private static ColumnDefinition plain(ColumnDefinition column) {
    return column.withIdentity(IdentityKind.NONE, 0).withNullable(true);
  }
}
