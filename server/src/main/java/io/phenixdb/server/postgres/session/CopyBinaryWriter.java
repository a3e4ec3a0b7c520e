package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.server.postgres.type.ValueForm;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Sends the rows of a COPY TO STDOUT in PostgreSQL's binary format: a signature, flags and the
 * length of an extension, both 0; each row with the number of its values; -1 behind the last.
 */
final class CopyBinaryWriter implements RowWriter {
  /** Holds what programs for text are likely to change. */
  static final byte[] SIGNATURE = "PGCOPY\n\u00ff\r\n\0".getBytes(StandardCharsets.ISO_8859_1);

  private final ServerOutput out;
  private final ValueForm[] forms;
  private boolean begun;

  CopyBinaryWriter(ServerOutput out, List<ResultColumn> columns) {
    this.out = out;
    this.forms =
        columns.stream()
            .map(column -> ValueForm.of(column.type(), true, TextOutput.postgres(ZoneOffset.UTC)))
            .toArray(ValueForm[]::new);
  }

  @Override
  public void begin() {
    out.begin('H').int8(1).int16(forms.length);
    for (int i = 0; i < forms.length; i++) {
      out.int16(1);
    }
    out.end();
  }

  /** Begins a row's message. The first one has the signature, too: clients count on it. */
  private void beginRow() {
    out.begin('d');
    if (!begun) {
      out.bytes(SIGNATURE, 0, SIGNATURE.length).int32(0).int32(0);
    }
  }

  @Override
  public void rows(Batch batch, int from, int to) {
    for (int row = from; row < to; row++) {
      beginRow();
      out.int16(forms.length);
      try {
        for (int i = 0; i < forms.length; i++) {
          forms[i].writeValue(out, batch.column(i), row);
        }
      } catch (DatabaseException e) {
        out.abandon();
        throw e;
      }
      out.end();
      begun = true;
    }
  }

  @Override
  public void end() {
    beginRow();
    out.int16(-1).end();
    out.begin('c').end();
  }
}
