package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.Batch;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/** Finds the rows that an UPDATE moves from one partition to another. Used for one statement. */
final class RowMovement {
  private final RoutineRunner routines;
  private final TableDefinition table;
  private final TriggerDefinition trigger;
  private final PartitionConditions conditions;
  private final String moves;

  /** The ordinals of the columns that a key may read. */
  private final int[] keyColumns;

  /**
   * The movements of an UPDATE of a table with partitions.
   *
   * @param trigger any trigger of the table, in whose frame the bounds are evaluated
   */
  RowMovement(RoutineRunner routines, Triggers.Change change, TriggerDefinition trigger) {
    this.routines = routines;
    this.table = change.table();
    this.trigger = trigger;
    this.conditions = new PartitionConditions(table);
    // A row that leaves the partition which the statement names is an error, not a movement.
    this.moves =
        conditions.areApart(TriggerFunctions.OLD, TriggerFunctions.NEW)
            + (change.partitionId() == 0
                ? ""
                : " AND " + conditions.within(change.partitionId(), TriggerFunctions.NEW));
    List<Integer> ids =
        Objects.requireNonNull(table.partitioning())
            .levels()
            .flatMap(level -> level.columnIds().stream())
            .toList();
    this.keyColumns =
        ids.contains(Partitioning.EXPRESSION)
            ? TriggerVariables.ordinals(table)
            : ids.stream().mapToInt(table::ordinalOf).toArray();
  }

  /** Whether each unique key has the partition key, so that a move checks it again. */
  boolean changesAllKeys() {
    return table.keys().stream()
        .allMatch(key -> Arrays.stream(keyColumns).allMatch(key.columns()::contains));
  }

  /** The positions of the rows whose new values belong to another partition. */
  BitSet find(Batch oldRows, Batch newRows) {
    BitSet moving = new BitSet();
    Batch oldKeys = oldRows.project(keyColumns);
    Batch newKeys = newRows.project(keyColumns);
    for (int row = 0; row < oldRows.size(); row++) {
      if (!Arrays.deepEquals(Row.values(oldKeys, row), Row.values(newKeys, row))) {
        TriggerCall call =
            new TriggerCall(
                trigger,
                table,
                TriggerDefinition.Event.UPDATE,
                Row.values(oldRows, row),
                Row.values(newRows, row));
        moving.set(row, routines.holds(call, moves, conditions::binding));
      }
    }
    return moving;
  }
}
