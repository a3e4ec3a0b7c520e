package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.server.postgres.type.ParameterValue;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rows in the format that {@link CopyBinaryWriter} writes. */
final class CopyBinaryRows implements BatchCursor {
  private static final int LAST = -1;

  private final DataInputStream in;
  private final List<DataType> types;
  private final ValueConversion values;
  private final Charset charset;
  private boolean begun;
  private boolean ended;
  private long batchBytes;

  CopyBinaryRows(InputStream in, List<DataType> types, ValueConversion values, Charset charset) {
    this.charset = charset;
    this.in = new DataInputStream(in);
    this.types = types;
    this.values = values;
  }

  @Override
  public @Nullable Batch next() {
    try {
      if (!begun) {
        begun = true;
        readHeader();
      }
      List<List<@Nullable Object>> rows = new ArrayList<>();
      batchBytes = 0;
      while (!ended && rows.size() < Batch.TARGET_ROWS && batchBytes < Batch.TARGET_BYTES) {
        List<@Nullable Object> row = readRow();
        if (row != null) {
          rows.add(row);
        }
      }
      return rows.isEmpty() ? null : batch(rows);
    } catch (EOFException e) {
      throw bad("the binary data ends in the middle of a row");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void readHeader() throws IOException {
    byte[] signature = in.readNBytes(CopyBinaryWriter.SIGNATURE.length);
    if (!Arrays.equals(signature, CopyBinaryWriter.SIGNATURE)) {
      throw bad("the data does not begin with the signature of binary COPY data");
    }
    int flags = in.readInt();
    if (flags >> 16 != 0) {
      throw bad("the binary data has flags that are not known: " + flags);
    }
    in.skipNBytes(Math.max(0, in.readInt()));
  }

  /** The values of the next row, or null behind the last. */
  private @Nullable List<@Nullable Object> readRow() throws IOException {
    // Some clients end the data between two rows, without the trailer.
    int high = in.read();
    int fields = high < 0 ? LAST : (short) (high << 8 | in.readUnsignedByte());
    if (fields == LAST) {
      ended = true;
      return null;
    }
    if (fields != types.size()) {
      throw bad("a row has " + fields + " values, and " + types.size() + " columns are filled");
    }
    List<@Nullable Object> row = new ArrayList<>(fields);
    for (DataType type : types) {
      int length = in.readInt();
      row.add(length < 0 ? null : value(length, type));
    }
    return row;
  }

  private @Nullable Object value(int length, DataType type) throws IOException {
    byte[] bytes = in.readNBytes(length);
    batchBytes += length;
    if (bytes.length < length) {
      throw new EOFException();
    }
    return ParameterValue.ofBinary(new ClientMessage('d', bytes, 0, length).in(charset), type);
  }

  private Batch batch(List<List<@Nullable Object>> rows) {
    ColumnVector[] columns = new ColumnVector[types.size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = values.toColumn(rows, 0, rows.size(), i, types.get(i));
    }
    return Batch.of(rows.size(), columns);
  }

  private static DatabaseException bad(String what) {
    return new DatabaseException(SqlState.BAD_COPY_FILE_FORMAT, what);
  }

  @Override
  public void close() {
    // The statement ends the stream, when it has succeeded.
  }
}
