package io.phenixdb.planner.catalog.statistics;

import io.phenixdb.planner.catalog.foreign.ForeignSources;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Statistics that make tables appear up to a million times larger. The factors depend on names, not
 * on ids, so that a script gets the same plans in another database.
 */
public record PerturbedStatistics(TableStatistics base, Catalog catalog, Perturbation perturbation)
    implements TableStatistics {
  private static final double MIN_ROWS = 4;
  private static final double MAX_ROWS = 1e9;

  @Override
  public double rows(long tableId) {
    double rows = base.rows(tableId);
    double growth = growth(tableId);
    return growth == 1 ? rows : Math.min(MAX_ROWS, Math.max(MIN_ROWS, rows) * growth);
  }

  /** The distinct values of a column grow with the table, more slowly, or not at all. */
  @Override
  public @Nullable ColumnStatistics column(long tableId, int columnId) {
    ColumnStatistics known = base.column(tableId, columnId);
    double exponent = perturbation.factor("distinct " + name(tableId) + columnId, 0, 0.5, 1, 1);
    double growth = Math.pow(growth(tableId), exponent);
    return known == null || growth == 1
        ? known
        : new ColumnStatistics(
            known.distinct() * growth, known.nullShare(), List.of(), known.bounds());
  }

  @Override
  public ForeignSources foreignSources() {
    return base.foreignSources();
  }

  @Override
  public long version() {
    return base.version();
  }

  private double growth(long tableId) {
    return perturbation.factor("rows " + name(tableId), 1, 1, 300, 10_000, 1_000_000);
  }

  private String name(long tableId) {
    return catalog.table(tableId) instanceof TableDefinition table ? table.name().name() : "";
  }
}
