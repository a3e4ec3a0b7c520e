package io.phenixdb.storage.catalog;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The migrations that a catalog lacks.
 *
 * @param changes apply all of them, and begin with {@link CatalogChange.SetMigration}
 * @param storable implements {@link Catalog#storable} while they are applied in memory alone
 * @param notes a sentence for each thing that changes
 * @param warnings a sentence for each definition whose values may change
 * @param checks compare stored values with what the changed definitions compute
 */
public record PendingMigrations(
    List<CatalogChange> changes,
    UnaryOperator<CatalogChange> storable,
    List<String> notes,
    List<String> warnings,
    List<Check> checks) {
  /**
   * A condition that no stored row should meet.
   *
   * @param definition what messages call the definition
   * @param table the table's name in SQL
   */
  public record Check(String definition, String table, String mismatchSql) {}
}
