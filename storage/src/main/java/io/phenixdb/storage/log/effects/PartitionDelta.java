package io.phenixdb.storage.log.effects;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.runtime.collection.ListEdit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log form of an AlterTable that leaves most of a table's many partitions as they were.
 *
 * @param table the new definition with only the added partitions
 * @param start their position among the partitions that the table had before the commit
 * @param removed how many of those they replace
 */
record PartitionDelta(TableDefinition table, int start, int removed) {
  /** Its member in the JSON of a log item. */
  static final String MEMBER = "partitions";

  private static final int MIN_KEPT_PARTITIONS = 16;

  /** The short form of a change, or null if it has none. */
  static @Nullable PartitionDelta of(CatalogChange change, @Nullable CatalogVersion before) {
    if (before == null || !(change instanceof CatalogChange.AlterTable alter)) {
      return null;
    }
    TableDefinition old = before.table(alter.table().id());
    ListEdit<Partition> edit =
        Partitioning.edit(old == null ? null : old.partitioning(), alter.table().partitioning());
    return partitions(old).size() - edit.removed().size() < MIN_KEPT_PARTITIONS
        ? null
        : new PartitionDelta(
            alter.table().withPartitions(edit.added()), edit.start(), edit.removed().size());
  }

  CatalogChange expand(CatalogVersion before, ByteReader source) {
    List<Partition> all = new ArrayList<>(partitions(before.table(table.id())));
    if (table.partitioning() == null || start < 0 || removed < 0 || removed > all.size() - start) {
      throw source.corrupt("a change of partitions that do not exist");
    }
    all.subList(start, start + removed).clear();
    all.addAll(start, partitions(table));
    // The new list shares its structure with the old one.
    Partitioning old =
        before.table(table.id()) instanceof TableDefinition known ? known.partitioning() : null;
    return new CatalogChange.AlterTable(
        table.withPartitions(old == null ? all : old.with(all).partitions()));
  }

  private static List<Partition> partitions(@Nullable TableDefinition table) {
    return table == null || table.partitioning() == null
        ? List.of()
        : table.partitioning().partitions();
  }
}
