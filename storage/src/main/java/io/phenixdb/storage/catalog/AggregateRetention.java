package io.phenixdb.storage.catalog;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps retention rules from emptying the continuous aggregates that read their rows. A view
 * without FINAL AFTER takes the age of the rule of what it reads, or that of its own rule if it is
 * shorter. Its buckets are therefore final before anything that they need expires. Stateless.
 */
public final class AggregateRetention {
  private AggregateRetention() {}

  /** The age at which the buckets of a continuous aggregate become final, or null for never. */
  public static ContinuousAggregate.@Nullable Age finalAge(TableDefinition view, Catalog catalog) {
    ContinuousAggregate continuous = requireNonNull(view.continuous());
    if (continuous.finalAfter() != null) {
      return continuous.finalAfter();
    }
    return Stream.concat(Stream.of(view), expiringInputs(view, catalog))
        .flatMap(table -> Stream.ofNullable(table.retention()))
        .min(Comparator.comparingDouble(TieringDefinition.Step::roughMicros))
        .map(rule -> new ContinuousAggregate.Age(rule.afterMonths(), rule.afterMicros()))
        .orElse(null);
  }

  /**
   * The table or the continuous aggregate whose time makes the buckets of a view, if its rows
   * expire by that time.
   */
  private static Stream<TableDefinition> expiringInputs(TableDefinition view, Catalog catalog) {
    ContinuousAggregate.Source timed = requireNonNull(view.continuous()).timed();
    Stream<TableDefinition> base =
        Stream.ofNullable(catalog.table(timed.tableId()))
            .filter(source -> source.retention() != null && expiresBy(source, timed));
    Stream<TableDefinition> aggregates =
        Stream.ofNullable(catalog.binding(view.id(), requireNonNull(view.query())))
            .flatMap(binding -> binding.references().stream())
            .flatMap(read -> Stream.ofNullable(catalog.table(read.objectId())))
            .filter(input -> input.continuous() != null && input.retention() != null);
    return Stream.concat(base.filter(source -> readsDirectly(view, source, catalog)), aggregates);
  }

  /**
   * The continuous aggregates whose buckets must be final before the rows of their time expire in a
   * table. If the table is such a view itself, it is one of them.
   */
  public static List<TableDefinition> awaitedBy(TableDefinition table, Catalog catalog) {
    return catalog.continuousAggregates().stream()
        .filter(view ->
            view.id() == table.id()
                || expiringInputs(view, catalog).anyMatch(input -> input.id() == table.id()))
        .toList();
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
