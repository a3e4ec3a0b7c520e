package io.phenixdb.planner.migration;

import io.phenixdb.planner.statement.ddl.table.ContinuousAggregatePlanner;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;

/**
 * Lets the additive continuous aggregates of earlier releases merge late rows. It does nothing in
 * memory, because nodes of those releases cannot read what a writer then stores. Stateless.
 */
final class LateRowsMigration {
  private LateRowsMigration() {}

  static void run(Upgrade upgrade) {
    if (!upgrade.isStored()) {
      return;
    }
    for (TableDefinition view : List.copyOf(upgrade.catalog().continuousAggregates())) {
      if (view.continuous() instanceof ContinuousAggregate continuous
          && !continuous.additive().isEmpty()) {
        upgrade.apply(
            List.of(
                new CatalogChange.AlterTable(
                    ContinuousAggregatePlanner.mergingLateRows(view, upgrade.scope()))));
      }
    }
  }
}
