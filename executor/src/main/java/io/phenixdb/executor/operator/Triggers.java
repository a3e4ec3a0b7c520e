package io.phenixdb.executor.operator;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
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
   * @param partitionId as {@link io.phenixdb.planner.plan.physical.ModifyPlan.OfTable#partitionId}
   */
  record Change(
      TableDefinition table,
      TriggerDefinition.Event event,
      List<Integer> assigned,
      long partitionId) {
    /** The same statement's change of another kind, as when it moves a row between partitions. */
    public Change as(TriggerDefinition.Event other) {
      return new Change(table, other, List.of(), partitionId);
    }
  }

  /**
   * The rows that BEFORE triggers let through.
   *
   * @param positions where they stood among all; null when no trigger has run
   * @param rows as they are to be written; the old rows of a DELETE
   * @param removed whether an UPDATE has already deleted its one row from the old partition
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Passed(int @Nullable [] positions, Batch rows, boolean removed) {
    /** Rows whose old versions still exist. */
    public Passed(int @Nullable [] positions, Batch rows) {
      this(positions, rows, false);
    }

    /** The ids of the rows that passed, of those of all. */
    public long[] of(long[] rowIds) {
      return positions == null
          ? rowIds
          : Arrays.stream(positions).mapToLong(i -> rowIds[i]).toArray();
    }
  }

  /** Whether the table of a change, or the one that its statement names, has enabled triggers. */
  default boolean concern(Change change) {
    return false;
  }

  /**
   * Whether each row of a change must be written before the triggers of the next one fire: a BEFORE
   * trigger or a WHEN may access tables, or AFTER triggers take turns with referential actions.
   */
  default boolean needSingleRows(Change change) {
    return false;
  }

  /** Fires the BEFORE triggers for the statement, once for each table and event. */
  default void begin(Change change) {}

  /** Queues the AFTER triggers for the statement, in place of those of an earlier such change. */
  default void end(Change change) {}

  /** Fires the BEFORE triggers for rows that are about to be inserted. */
  default Passed beforeInsert(Change change, Batch rows) {
    return new Passed(null, rows);
  }

  /**
   * Fires the BEFORE triggers for rows that are about to be replaced, and queues the AFTER triggers
   * for those that pass.
   *
   * @param removal deletes a row that leaves its partition; null if all rows must be replaced
   */
  default Passed update(Change change, long[] rowIds, Batch rows, @Nullable LongConsumer removal) {
    return new Passed(null, rows);
  }

  /** The same for rows that are about to be deleted; gives their ids. */
  default long[] delete(Change change, long[] rowIds) {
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
  default void inserted(Change change, Batch rows) {}

  /**
   * Checks the foreign keys of what was written since a position. The rows that referential actions
   * change fire triggers too, and so queued triggers may fire between those actions.
   */
  default void completeStatement(Transaction transaction, int position) {
    transaction.completeStatement(position);
  }

  /** Fires the triggers that are still queued. */
  default void finish() {}

  @Override
  default void close() {}
}
