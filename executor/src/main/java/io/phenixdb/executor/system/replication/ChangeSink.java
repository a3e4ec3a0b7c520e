package io.phenixdb.executor.system.replication;

import io.phenixdb.executor.system.postgres.SentRelation;
import io.phenixdb.storage.engine.PublicationFeed;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives the changes of a {@link SlotStream}. A row has the text of each sent column, or null.
 */
public interface ChangeSink {
  /** Begins a commit, which may turn out to have no changes. */
  void begin(PublicationFeed.Commit commit);

  /** Empties tables. */
  void truncate(List<SentRelation> tables);

  /** Adds a row. */
  void insert(SentRelation table, List<@Nullable String> row);

  /**
   * Changes a row.
   *
   * @param old null if a key identifies the row; the key is then unchanged
   */
  void update(SentRelation table, @Nullable List<@Nullable String> old, List<@Nullable String> row);

  /** Removes a row. */
  void delete(SentRelation table, List<@Nullable String> row);

  /** Ends the commit. */
  void commit();
}
