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

/** The views that stand for the partitions of a table. Stateless. */
public final class PartitionViews {
  private PartitionViews() {}

  /** The view of a partition: it has the columns that the table has at any time. */
  public static ViewDefinition of(
      TableDefinition table, Partitioning.Partition partition, QualifiedName name) {
    SqlNode query =
        Selects.of(
            List.of(Trees.star()),
            Trees.name(table.name()),
            new PartitionConditions(table).syntax(partition.viewId()));
    return new ViewDefinition(
        partition.viewId(),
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
        ViewDefinition view = of(table, partition, old.name());
        if (!view.equals(old)) {
          changes.add(new CatalogChange.CreateView(view, true));
        }
      }
    }
    return changes;
  }

  /** Whether two versions of a table have the same name, keys and bounds, and so the same views. */
  public static boolean areSame(TableDefinition old, TableDefinition table) {
    Partitioning top = Objects.requireNonNull(table.partitioning());
    return old.name().equals(table.name())
        && top.equals(old.partitioning())
        && top.levels()
            .allMatch(level ->
                new PartitionConditions(old, level)
                    .clause()
                    .equals(new PartitionConditions(table, level).clause()));
  }
}
