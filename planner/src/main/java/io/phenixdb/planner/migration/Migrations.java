package io.phenixdb.planner.migration;

import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.PendingMigrations;
import java.util.List;
import java.util.function.Consumer;

/** The list of migrations. A catalog records the number of the last one that it has. Stateless. */
public final class Migrations {
  /** Migration n is at index n - 1. The length is {@link Catalog#LAST_MIGRATION}. */
  private static final List<Consumer<Upgrade>> ALL =
      List.of(
          InferredOwners::assign,
          upgrade -> new DefinitionMigration(upgrade).run(),
          TextIndexMigration::rebuild,
          LateRowsMigration::run);

  private Migrations() {}

  /**
   * Plans the migrations that the catalog of a scope lacks, as one list of changes.
   *
   * @param stored whether the changes will be committed, and not only applied in memory
   */
  public static PendingMigrations pending(DdlScope scope, boolean stored) {
    Upgrade upgrade = new Upgrade(scope, stored);
    upgrade.apply(List.of(new CatalogChange.SetMigration(ALL.size())));
    ALL.stream().skip(scope.catalog().migration()).forEach(each -> each.accept(upgrade));
    return upgrade.result();
  }
}
