package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.PublishedTable;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.journal.FedTable;
import io.phenixdb.storage.transaction.journal.PublishedTableCodec;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the effects of commits into the rows that the change feed gets. A snapshot before the
 * commit must be pinned. Confined to one thread at a time.
 */
final class CommitRows {
  private final DatabaseState state;

  /** The definitions of tables in {@link #catalog} as the feed stores them, by their ids. */
  private final Map<Long, byte[]> published = new HashMap<>();

  private @Nullable CatalogVersion catalog;

  CommitRows(DatabaseState state) {
    this.state = state;
  }

  /** The changes of one table between the catalogs around a commit, or null if users see none. */
  @SuppressWarnings("ReferenceEquality")
  @Nullable FedTable of(
      TableEffects table, CommitEffects commit, CatalogVersion before, CatalogVersion after) {
    TableDefinition definition = requireNonNull(after.table(table.tableId()));
    if (before == after) {
      FedTable changed = RemovedRows.changes(state, definition, table);
      return isEmpty(changed) ? null : changed.publishedAs(published(definition, after));
    }
    boolean truncated =
        commit.catalogChanges().contains(new ReplicationChange.Truncated(table.tableId()).change());
    PublishedTable described = PublishedTable.of(definition, before, after, truncated);
    TableDefinition old = before.table(table.tableId());
    TableDefinition read =
        described != null && described.former() != null
            ? withOldColumns(definition, requireNonNull(old))
            : definition;
    FedTable changed = RemovedRows.changes(state, read, table);
    if (!definition.equals(old)) {
      if (FilledColumns.find(state, old, read, commit.commitTimestamp())
          instanceof FilledColumns filled) {
        changed = filled.asUpdates(changed);
      } else if (RemovedRows.areWrittenAgain(changed, definition)) {
        return null;
      }
    }
    if (isEmpty(changed) && !truncated) {
      return null;
    }
    return described == null ? changed : changed.publishedAs(PublishedTableCodec.encode(described));
  }

  private static boolean isEmpty(FedTable table) {
    return table.removed().count() + table.added().count() == 0;
  }

  @SuppressWarnings("ReferenceEquality")
  private byte[] published(TableDefinition table, CatalogVersion current) {
    if (catalog != current) {
      published.clear();
      catalog = current;
    }
    return published.computeIfAbsent(
        table.id(),
        _ ->
            PublishedTable.of(table, current, current, false) instanceof PublishedTable described
                ? PublishedTableCodec.encode(described)
                : new byte[0]);
  }

  /**
   * A subscriber finds the removed rows by columns that the commit may have replaced or dropped.
   */
  private static TableDefinition withOldColumns(TableDefinition table, TableDefinition old) {
    return table.withColumns(
        Stream.concat(
                table.columns().stream(),
                old.columns().stream().filter(column -> table.ordinalOf(column.id()) < 0))
            .toList());
  }
}
