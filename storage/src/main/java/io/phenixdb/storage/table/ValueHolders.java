package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.TableStore.Place;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Follows the origins of one column to the row versions that store its values. It sees the table as
 * it was when it was made, and serves one read. Confined to one thread.
 */
final class ValueHolders {
  private final TableStore store;
  private final TableContents contents;
  private final int columnId;

  /** A chunk that is in a file decodes its origins at each call. */
  private final Map<RowBlock, @Nullable LongColumn> origins = new IdentityHashMap<>(4);

  ValueHolders(TableStore store, int columnId) {
    this.store = store;
    this.contents = store.contents();
    this.columnId = columnId;
  }

  /** The origin of a row's value, or 0 if the row stores it. */
  long origin(RowBlock block, int offset) {
    LongColumn ids = origins.computeIfAbsent(block, each -> each.origins(columnId));
    return ids == null || ids.isNull(offset) ? 0 : ids.get(offset);
  }

  /** Where the value of a row is; null if a checkpoint has dropped the row since it was found. */
  @SuppressWarnings("ReferenceEquality")
  @Nullable Place find(RowBlock block, int offset) {
    Place place = new Place(block, offset);
    if (block instanceof DeltaPage page
        && origin(block, offset) != 0
        && contents.page(page.rowId(offset)) != page) {
      // The origins of a frozen chunk may be gone. Its rows have their own values by now.
      return contents.find(page.rowId(offset));
    }
    for (long next; (next = origin(place.block(), place.offset())) != 0; ) {
      place = contents.find(next);
      if (place == null) {
        throw new DatabaseException(
            SqlState.DATA_CORRUPTED,
            "row " + next + " of table " + store.tableId() + " is missing, but holds a value");
      }
    }
    return place;
  }

  /**
   * Where the value of a row is.
   *
   * @throws DatabaseException 40001 if the row is gone, which no snapshot that sees it allows
   */
  Place require(RowBlock block, int offset) {
    if (find(block, offset) instanceof Place place) {
      return place;
    }
    throw new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "a row of table " + store.tableId() + " was removed while it was read");
  }
}
