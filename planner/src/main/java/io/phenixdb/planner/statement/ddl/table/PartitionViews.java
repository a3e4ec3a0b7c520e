package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.List;
import org.apache.calcite.sql.SqlNode;

/**
 * The views that stand for the partitions of a table. Their stored texts may be outdated, so
 * readers take the {@linkplain #current current} ones. Stateless.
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

  /** A view with the text that it would be given now. */
  public static ViewDefinition current(ViewDefinition view, Catalog catalog) {
    return catalog.partitioned(view.id()) instanceof TableDefinition table
        ? of(table, view.id(), view.name())
        : view;
  }
}
