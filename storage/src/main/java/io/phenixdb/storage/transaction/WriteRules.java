package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tells the changes of a table that do not concern its open writers. Stateless. */
final class WriteRules {
  private WriteRules() {}

  /**
   * Whether rows that were written under one definition are valid under a later one. They are if
   * only comments, tiering and the start of the history differ, or partitions were added for keys
   * that had none.
   */
  static boolean stillHold(TableDefinition before, @Nullable TableDefinition after) {
    return before.equals(after)
        || (after != null
            && essence(before).equals(essence(after))
            && onlyGrows(before.partitioning(), after.partitioning()));
  }

  private static TableDefinition essence(TableDefinition table) {
    return new TableDefinition(
        table.id(),
        table.name(),
        table.columns().stream().map(column -> column.withComment(null)).toList(),
        table.primaryKey(),
        table.uniqueKeys(),
        table.foreignKeys(),
        table.checks(),
        null,
        null,
        table.query(),
        table.onCommit(),
        table.versioning() == null ? null : table.versioning().since(SystemVersioning.ALWAYS),
        table.validTime(),
        table.continuous(),
        null,
        table.lineage(),
        table.foreign(),
        table.unpopulated());
  }

  private static boolean onlyGrows(@Nullable Partitioning before, @Nullable Partitioning after) {
    return Objects.equals(before, after)
        || (before != null
            && after != null
            && before.widthSql() == null
            && !before.hasDefault()
            && Partitioning.edit(before, after).removed().isEmpty());
  }
}
