package io.phenixdb.storage.log.effects;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a commit to one table.
 *
 * @param ended the versions that it deletes or replaces
 * @param inserted the new versions, ascending by row id
 * @param schema of the table; empty if irrelevant
 * @param early where the log has the new versions already, or null
 */
public record TableEffects(
    long tableId,
    EndedRows ended,
    List<InsertedRows> inserted,
    String schema,
    EarlyRows.@Nullable Reference early) {

  /** Effects that will not be logged. */
  public TableEffects(long tableId, EndedRows ended, List<InsertedRows> inserted) {
    this(tableId, ended, inserted, "", null);
  }

  public TableEffects {
    inserted = List.copyOf(inserted);
  }

  /** Number of new row versions. */
  public long insertedCount() {
    long sum = 0;
    for (int i = 0; i < inserted.size(); i++) {
      sum += inserted.get(i).count();
    }
    return sum;
  }

  /** Whether this is more than should be in memory at once. */
  boolean isLarge() {
    return ended.count() > 1 << 20 || inserted.stream().anyMatch(InsertedRows::isStored);
  }
}
