package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.CopySource;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks the client for the rows of COPY FROM STDIN. Confined to the session. */
final class CopyIn implements CopySource {
  private final ServerOutput out;
  private final Supplier<CopyStream> streams;
  private final ValueConversion values;
  private @Nullable CopyStream open;

  /** Rows come as the messages that a new stream reads. */
  CopyIn(ServerOutput out, Supplier<CopyStream> streams, ValueConversion values) {
    this.out = out;
    this.streams = streams;
    this.values = values;
  }

  private CopyStream ask(int fields, int format) {
    out.begin('G').int8(format).int16(fields);
    for (int i = 0; i < fields; i++) {
      out.int16(format);
    }
    out.end();
    out.flush();
    CopyStream stream = streams.get();
    open = stream;
    return stream;
  }

  @Override
  public InputStream text(int fields) {
    return ask(fields, 0);
  }

  @Override
  public BatchCursor binary(List<DataType> types) {
    return new CopyBinaryRows(ask(types.size(), 1), types, values, out.charset());
  }

  /** Another statement begins; what an earlier one has left unread is skipped elsewhere. */
  void begin() {
    open = null;
  }

  /** The statement has succeeded: passes over what the client has sent behind the last row. */
  void finish() {
    CopyStream stream = open;
    open = null;
    if (stream != null) {
      stream.finish();
    }
  }
}
