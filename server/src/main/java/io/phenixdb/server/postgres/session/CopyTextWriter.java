package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.server.postgres.type.ValueForm;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.time.ZoneOffset;

/** Sends the records of a COPY TO STDOUT, each a text, to the client. */
final class CopyTextWriter implements RowWriter {
  private final ServerOutput out;
  private final ValueForm text =
      ValueForm.of(DataType.VARCHAR, true, TextOutput.postgres(ZoneOffset.UTC));

  private final int fields;

  CopyTextWriter(ServerOutput out, int fields) {
    this.out = out;
    this.fields = fields;
  }

  @Override
  public void begin() {
    out.begin('H').int8(0).int16(fields);
    for (int i = 0; i < fields; i++) {
      out.int16(0);
    }
    out.end();
  }

  @Override
  public void rows(Batch batch, int from, int to) {
    ColumnVector records = batch.column(0);
    for (int row = from; row < to; row++) {
      text.write(out.begin('d'), records, row);
      out.int8('\n').end();
    }
  }

  @Override
  public void end() {
    out.begin('c').end();
  }
}
