package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.BranchOperations.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Does a {@link BranchWrite} in a branch of this process. Confined to the branch's thread. */
record BranchWriter(LocalBranch branch) {
  /** The errors of waits, which a newer snapshot does not change. */
  private static final Set<SqlState> FINAL =
      Set.of(SqlState.QUERY_CANCELED, SqlState.DEADLOCK_DETECTED, SqlState.LOCK_NOT_AVAILABLE);

  /**
   * Returns the output of a write.
   *
   * @param lagsBehind as in {@link BranchWrite.Options}
   */
  List<Batch> run(BranchWrite write, @Nullable Snapshot lagsBehind) {
    if (lagsBehind == null) {
      return run(write);
    }
    long complete = branch.snapshots().newestComplete(lagsBehind);
    branch.startStatement(new Snapshot(complete, lagsBehind.catalogVersion()));
    if (complete < lagsBehind.timestamp()) {
      if (tryWrite(write) instanceof List<Batch> output) {
        return output;
      }
      branch.startStatement(lagsBehind);
    }
    return run(write);
  }

  /** The output if it has written something, and else null. */
  private @Nullable List<Batch> tryWrite(BranchWrite write) {
    EngineTransaction local = branch.local();
    int position = local.position();
    try {
      List<Batch> output = run(write);
      return local.position() > position ? output : null;
    } catch (DatabaseException e) {
      if (FINAL.contains(e.state())) {
        throw e;
      }
      local.rollbackTo(position);
      return null;
    }
  }

  private List<Batch> run(BranchWrite write) {
    return switch (write) {
      case BranchWrite.Insert insert -> insert(insert);
      case BranchWrite.Task(ShardTask task) -> drain(task);
    };
  }

  private List<Batch> drain(ShardTask task) {
    List<Batch> output = new ArrayList<>();
    try (BatchCursor rows = task.open(branch.local(), branch.shard())) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        output.add(batch);
      }
    }
    return output;
  }

  private List<Batch> insert(BranchWrite.Insert insert) {
    if (!insert.probedKeys().isEmpty() && !tryReserveKeys(insert)) {
      return List.of();
    }
    long[] rowIds = branch.local().insert(insert.table(), insert.rows());
    return List.of(
        Batch.of(rowIds.length, new LongColumn(DataType.BIGINT, rowIds, null, rowIds.length)));
  }

  private boolean tryReserveKeys(BranchWrite.Insert insert) {
    EngineTransaction local = branch.local();
    TableDefinition table = insert.table();
    Map<Integer, Batch> values = new HashMap<>();
    for (int key : insert.probedKeys()) {
      int[] ordinals = table.key(key).columns().stream().mapToInt(Integer::intValue).toArray();
      values.put(key, insert.rows().project(ordinals));
    }
    local.checkWritable();
    local.schemaLocks().write(table);
    KeyProbing probing = requireNonNull(local.scope().probing());
    long version = branch.catalog().version();
    Predicate<Map.Entry<Integer, Batch>> isFree =
        key ->
            probing.areFree(
                version, table.id(), key.getKey(), key.getValue(), insert.otherShards());
    return local
        .keyLocks()
        .tryReserve(table, values, () -> values.entrySet().stream().allMatch(isFree));
  }
}
