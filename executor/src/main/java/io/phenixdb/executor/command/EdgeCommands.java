package io.phenixdb.executor.command;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.Command.TeachEdges.Action;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.EdgeLearning;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs the procedures that change what edges have learned. Thread-safe. */
record EdgeCommands(PlanRunner runner) {
  private static final double MAX_AMOUNT = 1_000_000;

  Outcome run(Command.TeachEdges command, @Nullable Object[] parameters, CommandContext context) {
    ExecutionContext execution = context.execution(parameters, null);
    List<Batch> rows = new ArrayList<>();
    try (BatchCursor cursor = runner.open(command.rows().plan(), execution)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        rows.add(Batch.of(batch.size(), batch.columns()));
      }
    }
    rows.removeIf(batch -> batch.size() == 0);
    EdgeLearning learning = context.engine().learning();
    Transaction transaction = context.transaction();
    long[] edges = command.action() == Action.RESTORE ? new long[0] : rowIds(rows);
    switch (command.action()) {
      case REINFORCE -> {
        if (rows.isEmpty()) {
          return Outcome.warning(
              "there is no such edge that the user may update, so nothing was learned");
        }
        learning.reinforce(
            transaction,
            command.edges(),
            edges,
            amount(rows.getFirst().column(1)),
            execution.statementStart().toEpochMilli());
      }
      case FORGET, RESET ->
          learning.forget(transaction, command.edges(), edges, command.action() == Action.RESET);
      case RESTORE -> {
        BytesColumn piece = (BytesColumn) rows.getFirst().column(0);
        learning.restore(
            transaction, command.edges(), piece.isNull(0) ? new byte[0] : piece.get(0));
      }
    }
    return Outcome.DONE;
  }

  private static long[] rowIds(List<Batch> rows) {
    return rows.stream()
        .flatMapToLong(batch ->
            IntStream.range(0, batch.size()).mapToLong(((LongColumn) batch.column(0))::get))
        .toArray();
  }

  private static double amount(ColumnVector column) {
    double amount = column.isNull(0) ? Double.NaN : ((DoubleColumn) column).get(0);
    if (!(Math.abs(amount) <= MAX_AMOUNT)) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "the amount must be a number between -1000000 and 1000000");
    }
    return amount;
  }
}
