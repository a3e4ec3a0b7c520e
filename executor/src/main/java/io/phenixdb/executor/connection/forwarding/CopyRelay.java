package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.session.CopySource;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the rows of one COPY FROM STDIN from the follower's client. Confined to the session. */
final class CopyRelay implements AutoCloseable {
  private static final int PART_BYTES = 1 << 18;

  private final @Nullable CopySource client;
  private @Nullable InputStream text;
  private @Nullable BatchCursor rows;

  CopyRelay(@Nullable CopySource client) {
    this.client = client;
  }

  /** The message with the next part, or with the client's failure. */
  byte[] next(Reply.CopyWanted wanted) {
    ByteWriter part = new ByteWriter(0);
    Reply.Failed failure = null;
    try {
      read(Objects.requireNonNull(client), wanted, part);
    } catch (DatabaseException e) {
      failure = Reply.Failed.of(e);
    } catch (IOException e) {
      failure =
          Reply.Failed.of(
              new DatabaseException(
                  SqlState.CONNECTION_FAILURE, "the rows did not arrive: " + e.getMessage()));
    }
    return Message.encode(new Request(new Request.CopyRows(failure)), part);
  }

  private void read(CopySource source, Reply.CopyWanted wanted, ByteWriter part)
      throws IOException {
    if (wanted.types().isEmpty()) {
      text = text == null ? source.text(wanted.fields()) : text;
      byte[] bytes = text.readNBytes(PART_BYTES);
      part.putBytes(bytes, 0, bytes.length);
    } else {
      rows = rows == null ? source.binary(wanted.types()) : rows;
      if (rows.next() instanceof Batch batch) {
        Message.write(batch, part);
      }
    }
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
    try {
      if (text != null) {
        text.close();
      }
    } catch (IOException e) {
      // The statement has its outcome; the client's connection notices a failure by itself.
    }
  }
}
