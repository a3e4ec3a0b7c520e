package io.phenixdb.executor.system;

import io.phenixdb.executor.system.postgres.SnapshotState;
import io.phenixdb.planner.printer.dump.DumpScript;
import io.phenixdb.planner.printer.dump.DumpStep;

/** The rows of sys.dump. Stateless. */
final class DumpRows {
  private DumpRows() {}

  static void steps(SystemRows.Reading reading, RowSink sink) {
    long number = 0;
    for (DumpStep step :
        DumpScript.of(reading.catalog(), new SnapshotState(reading.execution().transaction()))) {
      sink.add(++number, step.statement(), step.rowsQuery(), step.warning());
    }
  }
}
