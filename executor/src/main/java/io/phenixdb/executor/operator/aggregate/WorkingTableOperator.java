package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.storage.column.batch.BatchCursor;

/** Reads the working table of a recursive query: the rows that its last turn has added. */
public record WorkingTableOperator(String name) implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    MaterializedRows rows = context.workingTable(name);
    return rows == null ? Cursors.empty() : rows.read();
  }
}
