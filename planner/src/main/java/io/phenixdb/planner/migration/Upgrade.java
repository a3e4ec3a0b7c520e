package io.phenixdb.planner.migration;

import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.PendingMigrations;
import io.phenixdb.storage.catalog.PendingMigrations.Check;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the changes and messages of migrations. Used once. */
final class Upgrade {
  final Set<String> notes = new LinkedHashSet<>();
  final Set<String> warnings = new LinkedHashSet<>();
  final List<Check> checks = new ArrayList<>();
  final MixedCluster mixedCluster;
  private final List<CatalogChange> changes = new ArrayList<>();
  private final boolean stored;
  private DdlScope scope;

  Upgrade(DdlScope scope, boolean stored) {
    this.stored = stored;
    this.scope = scope;
    this.mixedCluster = new MixedCluster(scope.catalog());
  }

  /** The scope of the catalog with the changes so far. */
  DdlScope scope() {
    return scope;
  }

  /** Whether the changes will be committed. Those in memory cannot build an index. */
  boolean isStored() {
    return stored;
  }

  Catalog catalog() {
    return scope.catalog();
  }

  void apply(List<CatalogChange> more) {
    changes.addAll(more);
    scope = scope.in(scope.context().unrestrictedIn(catalog().after(more)));
  }

  PendingMigrations result() {
    return new PendingMigrations(
        changes, mixedCluster::storable, List.copyOf(notes), List.copyOf(warnings), checks);
  }
}
