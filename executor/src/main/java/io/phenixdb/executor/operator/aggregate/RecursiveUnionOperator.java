package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.value.hash.KeyIndex;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * WITH RECURSIVE by semi-naive evaluation: each turn runs the step over the rows that the turn
 * before has added, and the query ends with a turn that adds none.
 *
 * <p>Rows are streamed as they are found. The rows of two iterations are kept, and spill if they
 * exceed the work memory. UNION also keeps all distinct rows in memory. A UNION ALL that never
 * reaches a fixed point runs until it is cancelled, reaches a LIMIT or fills the disk.
 *
 * @param name of the working table that the step reads
 * @param distinct whether rows that were there before are dropped
 */
public record RecursiveUnionOperator(
    String name, Operator seed, Operator step, boolean distinct, List<DataType> types)
    implements Operator {
  public RecursiveUnionOperator {
    types = List.copyOf(types);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new Turns(context);
  }

  private final class Turns implements BatchCursor {
    private final ExecutionContext context;
    private final Buffer seenMemory;
    private final @Nullable KeyIndex seen;
    private MaterializedRows added;
    private @Nullable MaterializedRows read;
    private @Nullable BatchCursor cursor;

    Turns(ExecutionContext context) {
      this.context = context;
      this.added = newRows();
      this.seenMemory = new Buffer(context.memory());
      this.seen = distinct ? KeyIndex.grouping(types) : null;
      this.cursor = seed.open(context);
    }

    @Override
    public @Nullable Batch next() {
      while (true) {
        BatchCursor current = cursor;
        if (current == null) {
          return null;
        }
        context.checkCancelled();
        Batch batch = current.next();
        if (batch == null) {
          current.close();
          cursor = nextTurn();
          continue;
        }
        Batch fresh = seen == null ? batch : unseen(batch, seen);
        if (fresh.size() > 0) {
          added.add(fresh);
          return fresh;
        }
      }
    }

    private @Nullable BatchCursor nextTurn() {
      if (added.isEmpty()) {
        return null;
      }
      closeRead();
      read = added;
      // A context of its own hides the working table, and forgets results of the last turn.
      ExecutionContext turn = context.nested(context.rowGoal());
      turn.setWorkingTable(name, added);
      added = newRows();
      return step.open(turn);
    }

    private MaterializedRows newRows() {
      return new MaterializedRows(RecursiveUnionOperator.this, types, context);
    }

    private void closeRead() {
      MaterializedRows rows = read;
      read = null;
      if (rows != null) {
        rows.close();
      }
    }

    private Batch unseen(Batch batch, KeyIndex index) {
      ColumnVector[] columns = batch.columns();
      int known = index.size();
      int[] ids = new int[batch.size()];
      index.assign(columns, batch.size(), ids, true);
      seenMemory.resize(index.sizeBytes());
      int[] positions = new int[batch.size()];
      int count = 0;
      for (int i = 0; i < ids.length; i++) {
        if (ids[i] == known + count) { // ids are given in order of first appearance
          positions[count++] = i;
        }
      }
      return batch.select(positions, count);
    }

    @Override
    public void close() {
      BatchCursor current = cursor;
      cursor = null;
      if (current != null) {
        current.close();
      }
      closeRead();
      added.close();
      seenMemory.close();
    }
  }
}
