package io.phenixdb.planner;

import io.phenixdb.planner.statement.dml.ChangeableQueries;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.List;

/** The updatability of views, as the catalog reports it. Stateless. */
public final class ViewTraits {
  private ViewTraits() {}

  /** Whether a view, and each view below it, selects the rows of one table. */
  public static boolean isUpdatable(ViewDefinition view, Catalog catalog) {
    if (catalog.partitioned(view.id()) != null) {
      return true;
    }
    if (!(ChangeableQueries.source(view) instanceof List<String> source)) {
      return false;
    }
    // A stored query names every schema but the default one.
    QualifiedName name =
        new QualifiedName(
            source.size() > 1 && catalog.hasSchema(source.get(source.size() - 2))
                ? source.get(source.size() - 2)
                : Catalog.DEFAULT_SCHEMA,
            source.getLast());
    return catalog.view(name) instanceof ViewDefinition below
        ? below.id() != view.id() && isUpdatable(below, catalog)
        : catalog.table(name) instanceof TableDefinition table && table.query() == null;
  }

  /** Whether a trigger makes one kind of change in place of the view. */
  public static boolean hasInsteadOf(
      ViewDefinition view, TriggerDefinition.Event event, Catalog catalog) {
    return catalog.triggersOf(view.id()).stream()
        .anyMatch(trigger -> trigger.eachRow() && trigger.events().contains(event));
  }
}
