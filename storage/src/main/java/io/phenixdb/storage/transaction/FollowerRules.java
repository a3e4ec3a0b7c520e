package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps a new continuous aggregate from missing a concurrent change, by failing the later of the
 * two commits. Stateless.
 */
final class FollowerRules {
  private FollowerRules() {}

  /** Whether the writer of a table has notified all views that now depend on it. */
  static boolean wereKnown(TableWriteSet own, CatalogVersion latest) {
    List<StaleTable.Follower> followers = latest.followersOf(own.tableId());
    return followers.isEmpty() || own.followers().containsAll(followers);
  }

  /** Whether one side has created a view over a definition that the other has changed. */
  static boolean concernOthers(WriteSet writes, CatalogVersion latest) {
    return latest != writes.base()
        && (readsChanged(writes.base(), writes.catalog(), latest)
            || readsChanged(writes.base(), latest, writes.catalog()));
  }

  /** Which other continuous aggregates a view reads is known to its query alone: any may be. */
  private static boolean readsChanged(
      CatalogVersion base, CatalogVersion creator, CatalogVersion other) {
    Set<Long> sources = new HashSet<>();
    for (TableDefinition view : creator.continuousAggregates()) {
      ContinuousAggregate continuous = view.continuous();
      if (continuous != null && base.table(continuous.staleTableId()) == null) {
        continuous.sources().forEach(source -> sources.add(source.tableId()));
      }
    }
    return !sources.isEmpty()
        && base.tables().values().stream()
            .filter(table -> table.continuous() != null || sources.contains(table.id()))
            .anyMatch(table -> !table.equals(other.table(table.id())));
  }
}
