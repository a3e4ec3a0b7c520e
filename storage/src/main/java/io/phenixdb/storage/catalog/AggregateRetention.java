package io.phenixdb.storage.catalog;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the retention rule of a table from emptying the continuous aggregates over it. A view
 * without FINAL AFTER takes the age of that rule, so its buckets are final before their rows
 * expire. Stateless.
 */
public final class AggregateRetention {
  private AggregateRetention() {}

  /** The age at which the buckets of a continuous aggregate become final, or null for never. */
  public static ContinuousAggregate.@Nullable Age finalAge(TableDefinition view, Catalog catalog) {
    ContinuousAggregate continuous = requireNonNull(view.continuous());
    if (continuous.finalAfter() == null
        && catalog.table(continuous.timed().tableId()) instanceof TableDefinition source
        && source.retention() instanceof TieringDefinition.Step rule
        && expiresBy(source, continuous.timed())
        && readsDirectly(view, source, catalog)) {
      return new ContinuousAggregate.Age(rule.afterMonths(), rule.afterMicros());
    }
    return continuous.finalAfter();
  }

  /** Whether a table is a continuous aggregate with rows that its query may no longer return. */
  public static boolean mayHaveFinalBuckets(TableDefinition view, Catalog catalog) {
    return view.continuous() instanceof ContinuousAggregate continuous
        && (continuous.keepsFinalBuckets() || finalAge(view, catalog) != null);
  }

  /** Raises 0A000 if a table's retention rule would take rows out of a continuous aggregate. */
  public static void requireKept(TableDefinition source, Catalog catalog) {
    for (TableDefinition view : catalog.continuousAggregates()) {
      requireKept(source, view, readsDirectly(view, source, catalog));
    }
  }

  /**
   * Raises 0A000 if a table's retention rule would take rows out of one view.
   *
   * @param direct whether the view's own query names the table
   */
  public static void requireKept(TableDefinition source, TableDefinition view, boolean direct) {
    ContinuousAggregate continuous = requireNonNull(view.continuous());
    for (ContinuousAggregate.Source read : continuous.sources()) {
      if (read.tableId() != source.id() || source.retention() == null || expiresBy(source, read)) {
        continue;
      }
      boolean joined = read.timeColumnId() == ContinuousAggregate.Source.NO_TIME;
      if (continuous.finalAfter() == null ? direct : !joined) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "the DELETE rule of table %s would take rows out of the continuous aggregate %s; %s"
                .formatted(
                    source.name(),
                    view.name(),
                    joined
                        ? "a view that joins such a table needs FINAL AFTER"
                        : "make the buckets of the column in the TIERING clause"));
      }
    }
  }

  private static boolean expiresBy(TableDefinition source, ContinuousAggregate.Source read) {
    return source.ordinalOf(read.timeColumnId()) == requireNonNull(source.tiering()).column();
  }

  /** A view over another continuous aggregate reads the buckets that this one keeps. */
  private static boolean readsDirectly(
      TableDefinition view, TableDefinition source, Catalog catalog) {
    Binding binding = catalog.binding(view.id(), requireNonNull(view.query()));
    return binding == null
        || binding.references().stream().anyMatch(each -> each.objectId() == source.id());
  }
}
