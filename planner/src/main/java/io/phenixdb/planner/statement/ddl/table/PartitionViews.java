package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;

/**
 * The views that stand for the partitions of a table. Only the nodes of earlier releases read their
 * stored texts. Stateless.
 */
public final class PartitionViews {
  private PartitionViews() {}

  /** The view of a partition: it has the columns that the table has at any time. */
  public static ViewDefinition of(TableDefinition table, long viewId, QualifiedName name) {
    SqlNode query =
        Selects.of(
            List.of(Trees.star()),
            Trees.name(table.name()),
            new PartitionConditions(table).syntax(viewId));
    return new ViewDefinition(
        viewId,
        name,
        CanonicalText.of(query),
        List.of(),
        false,
        ViewDefinition.CheckOption.LOCAL,
        false);
  }

  /** The changes that bring the views of a table's partitions up to date with the table. */
  public static List<CatalogChange> changes(TableDefinition table, Catalog catalog) {
    return changes(table, Objects.requireNonNull(table.partitioning()).all(), catalog);
  }

  /** The same for some of its partitions. */
  public static List<CatalogChange> changes(
      TableDefinition table, Stream<Partitioning.Partition> some, Catalog catalog) {
    List<CatalogChange> changes = new ArrayList<>();
    for (Partitioning.Partition partition : some.distinct().toList()) {
      if (catalog.view(partition.viewId()) instanceof ViewDefinition old) {
        ViewDefinition view = of(table, old.id(), old.name());
        if (!view.equals(old)) {
          changes.add(new CatalogChange.CreateView(view, true));
        }
      }
    }
    return changes;
  }

  /** Takes the place of those changes, and keeps earlier releases from opening the database. */
  public static List<CatalogChange> markOutdated(TableDefinition table, Catalog catalog) {
    List<Partitioning.Partition> all = Objects.requireNonNull(table.partitioning()).partitions();
    return !all.isEmpty()
            && catalog.view(all.getFirst().viewId()) instanceof ViewDefinition first
            && !first.sql().equals(ViewDefinition.DERIVED)
        ? List.of(
            new CatalogChange.CreateView(first.with(first.name(), ViewDefinition.DERIVED), true))
        : List.of();
  }

  /** A view with the text that it would be given now. */
  public static ViewDefinition current(ViewDefinition view, Catalog catalog) {
    return catalog.partitioned(view.id()) instanceof TableDefinition table
        ? of(table, view.id(), view.name())
        : view;
  }
}
