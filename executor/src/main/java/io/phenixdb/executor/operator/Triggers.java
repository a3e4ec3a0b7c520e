package io.phenixdb.executor.operator;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Fires the triggers of one modification, and of the referential actions that follow from it.
 * Confined to the statement's thread.
 */
public interface Triggers extends AutoCloseable {
  /** Fires nothing. */
  Triggers NONE = new Triggers() {};

  /**
   * One kind of change of a table.
   *
   * @param assigned ordinals of the columns that an UPDATE sets
   * @param partitionId id of the view of the partition that the statement names, or 0
   */
  record Change(
      TableDefinition table,
      TriggerDefinition.Event event,
      List<Integer> assigned,
      long partitionId) {
    /** A change by a statement that names the table itself. */
    public Change(TableDefinition table, TriggerDefinition.Event event, List<Integer> assigned) {
      this(table, event, assigned, 0);
    }

    /** The same by a statement that names a partition, or none for 0. */
    public Change through(long otherPartitionId) {
      return new Change(table, event, assigned, otherPartitionId);
    }

    /** A change that is no UPDATE. */
    public static Change of(TableDefinition table, TriggerDefinition.Event event) {
      return new Change(table, event, List.of());
    }
  }

  /**
   * The rows that BEFORE triggers let through.
   *
   * @param positions where they stood among all; null when no trigger has run
   * @param rows as they are to be written; the old rows of a DELETE
   * @param vanished ids of the rows that an UPDATE has deleted from one partition, and that a
   *     trigger has kept out of the other
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Passed(int @Nullable [] positions, Batch rows, long[] vanished) {
    private static final long[] NO_ROWS = {};

    /** Rows of which none has vanished. */
    public Passed(int @Nullable [] positions, Batch rows) {
      this(positions, rows, NO_ROWS);
    }

    /** The ids of the rows that passed, of those of all. */
    public long[] of(long[] rowIds) {
      return positions == null
          ? rowIds
          : Arrays.stream(positions).mapToLong(i -> rowIds[i]).toArray();
    }
  }

  /** Whether a table has triggers that are enabled. */
  default boolean concern(TableDefinition table) {
    return false;
  }

  /**
   * Whether a BEFORE trigger for the rows of a change may read or write tables. Each row must then
   * be written before the triggers of the next one fire.
   */
  default boolean accessTablesBefore(Change change) {
    return false;
  }

  /**
   * Fires the BEFORE triggers for the statement, once for each table and event, and queues the
   * AFTER triggers.
   */
  default void begin(Change change) {}

  /** Fires the BEFORE triggers for rows that are about to be inserted. */
  default Passed beforeInsert(TableDefinition table, Batch rows) {
    return new Passed(null, rows);
  }

  /**
   * Fires the BEFORE triggers for rows that are about to be replaced, and queues the AFTER triggers
   * for those that pass.
   */
  default Passed update(Change change, long[] rowIds, Batch rows) {
    return new Passed(null, rows);
  }

  /** The same for rows that are about to be deleted; gives their ids. */
  default long[] delete(TableDefinition table, long[] rowIds) {
    return rowIds;
  }

  /**
   * Fires the INSTEAD OF triggers of a view.
   *
   * @param old null for an INSERT
   * @param rows the new rows; null for a DELETE
   * @return the rows for which no trigger has returned NULL, as the triggers have left them
   */
  default Batch instead(Change change, @Nullable Batch old, @Nullable Batch rows) {
    return rows == null ? Objects.requireNonNull(old) : rows;
  }

  /** Queues the AFTER triggers for rows that are inserted. */
  default void inserted(TableDefinition table, Batch rows) {}

  /**
   * Checks the foreign keys of what was written since a position; the rows that they change fire
   * triggers too.
   */
  default void completeStatement(Transaction transaction, int position) {
    transaction.completeStatement(position);
  }

  /** Fires the triggers that are queued. */
  default void finish() {}

  @Override
  default void close() {}
}
