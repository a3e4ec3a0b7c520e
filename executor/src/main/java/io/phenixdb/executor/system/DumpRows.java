package io.phenixdb.executor.system;

import io.phenixdb.executor.system.postgres.SnapshotState;
import io.phenixdb.planner.printer.dump.DumpScript;
import io.phenixdb.planner.printer.dump.DumpStep;
import io.phenixdb.storage.engine.EdgeLearning;
import io.phenixdb.storage.engine.Transaction;

/** The rows of sys.dump. Stateless. */
final class DumpRows {
  private DumpRows() {}

  static void steps(SystemRows.Reading reading, RowSink sink, EdgeLearning learning) {
    Transaction transaction = reading.execution().transaction();
    long number = 0;
    for (DumpStep step :
        DumpScript.of(
            reading.catalog(),
            new SnapshotState(transaction),
            edges -> learning.export(transaction, edges))) {
      sink.add(++number, step.statement(), step.rowsQuery(), step.warning());
    }
  }
}
