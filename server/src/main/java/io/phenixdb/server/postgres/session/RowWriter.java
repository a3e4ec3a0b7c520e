package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.column.batch.Batch;
import java.util.List;

/** Writes the rows of one statement as the messages that its kind asks for. */
interface RowWriter {

  /** Writes what comes before the rows. */
  void begin();

  /** Writes some rows of a batch. */
  void rows(Batch batch, int from, int to);

  /** Writes what comes behind the last row. */
  void end();

  /** The writer of a statement's rows. */
  static RowWriter of(
      PreparedStatement statement,
      ServerOutput out,
      List<ResultColumn> columns,
      ResultFormats formats,
      TextOutput datetimes) {
    return switch (statement.tag()) {
      case StatementTag.COPY, StatementTag.COPY_HEADER ->
          new CopyTextWriter(out, statement.recordFields());
      case StatementTag.COPY_BINARY -> new CopyBinaryWriter(out, columns);
      default -> new ResultWriter(out, columns, formats, datetimes);
    };
  }
}
