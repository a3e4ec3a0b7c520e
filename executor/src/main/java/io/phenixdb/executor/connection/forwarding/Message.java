package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.codec.ColumnCodec;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Request} or a {@link Reply} as JSON, and the values that are attached to it in binary
 * form.
 */
record Message<T extends Record>(T head, ByteReader attached) {
  private static final String SOURCE = "a message of another node";

  /** The bytes of a message without an attachment. */
  static byte[] encode(Record head) {
    return encode(head, new ByteWriter(0));
  }

  static byte[] encode(Record head, ByteWriter attached) {
    ByteWriter out = new ByteWriter(256 + attached.size());
    out.putString(JsonText.write(RecordJson.toJson(head)));
    out.putBytes(attached.array(), 0, attached.size());
    return out.toByteArray();
  }

  /** Throws XX001 for bytes that are no such message. */
  static <T extends Record> Message<T> decode(byte[] bytes, Class<T> type) {
    ByteReader in = new ByteReader(bytes, SOURCE);
    return new Message<>(
        RecordJson.fromJson(JsonText.read(in.getString(), SOURCE), type, SOURCE), in);
  }

  /** Attaches rows. */
  static void write(Batch batch, ByteWriter out) {
    out.putInt(batch.size());
    for (int column = 0; column < batch.width(); column++) {
      // Its own type: an operator may hold a value in another one than the result shows.
      out.putString(JsonText.write(RecordJson.toJson(batch.column(column).type())));
      ColumnCodec.write(batch.column(column), out);
    }
    out.putString("");
  }

  /** The next attached rows; null behind the last. */
  @Nullable Batch nextBatch() {
    if (attached.remaining() == 0) {
      return null;
    }
    int size = attached.getInt();
    List<ColumnVector> columns = new ArrayList<>();
    for (String type = attached.getString(); !type.isEmpty(); type = attached.getString()) {
      columns.add(
          ColumnCodec.read(
              RecordJson.fromJson(JsonText.read(type, SOURCE), DataType.class, SOURCE),
              size,
              attached));
    }
    return Batch.of(size, columns);
  }
}
