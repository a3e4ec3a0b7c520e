package io.phenixdb.cluster.transport;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * A message on a shared stream: requests, or their replies in the same order.
 *
 * @param id chosen by the leader, and repeated in the reply
 * @param parts protocol buffers; an empty reply is a refusal
 */
record AppendBatch(long id, List<byte[]> parts) {
  byte[] encode() {
    ByteWriter out = new ByteWriter(256);
    out.putVarLong(id);
    for (byte[] part : parts) {
      out.putSizedBytes(part);
    }
    return out.toByteArray();
  }

  /** Raises XX001 for invalid bytes. */
  static AppendBatch decode(byte[] message) {
    ByteReader in = new ByteReader(message, "a batch of Raft messages");
    long id = in.getVarLong();
    List<byte[]> parts = new ArrayList<>();
    while (in.remaining() > 0) {
      parts.add(in.getSizedBytes());
    }
    return new AppendBatch(id, parts);
  }
}
