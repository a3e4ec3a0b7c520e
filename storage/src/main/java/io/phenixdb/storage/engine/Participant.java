package io.phenixdb.storage.engine;

import java.util.List;

/**
 * Work in other databases that follows a transaction. There is no two-phase commit: it commits
 * right before the transaction does.
 */
public interface Participant {
  /** Undoes what was written after a {@link Transaction#position}. */
  void rollbackTo(int position);

  /**
   * Commits the work.
   *
   * @return the names of the databases in which changes were committed
   */
  List<String> commit();

  /** Rolls back what is not committed, and releases everything. It raises nothing. */
  void end();
}
