package io.phenixdb.replication;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyDual;
import org.postgresql.replication.LogSequenceNumber;

/** Reads a slot and prints the messages of pgoutput, as PostgreSQL's manual describes them. */
final class SlotClient implements AutoCloseable {
  private final Endpoint database;
  private final Connection connection;
  private final CopyDual copy;
  private final Map<Integer, String> names = new HashMap<>();

  /** The position of each message that has one. */
  final List<Long> positions = new ArrayList<>();

  SlotClient(Endpoint database, String slot, long start, String publications) throws SQLException {
    this.database = database;
    this.connection = database.connectForReplication();
    try {
      this.copy =
          connection
              .unwrap(PGConnection.class)
              .getCopyAPI()
              .copyDual(
                  "START_REPLICATION SLOT %s LOGICAL %s (proto_version '1', publication_names '%s')"
                      .formatted(slot, LogSequenceNumber.valueOf(start).asString(), publications));
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  static long position(String text) {
    return LogSequenceNumber.valueOf(text).asLong();
  }

  /** The messages up to the newest commit. */
  List<String> read() throws SQLException {
    long end = position(database.value("SELECT pg_current_wal_lsn()"));
    List<String> lines = new ArrayList<>();
    while (true) {
      ByteBuffer message = ByteBuffer.wrap(copy.readFromCopy());
      boolean keepalive = message.get() == 'k';
      long position = message.getLong();
      if (keepalive) {
        if (position >= end) {
          return lines;
        }
        send(0, false); // PostgreSQL sends the next keepalive only after a reply.
        continue;
      }
      if (position != 0) {
        positions.add(position);
      }
      lines.add(text(message.position(1 + 3 * Long.BYTES)));
    }
  }

  /** The changes up to the newest commit, without the messages around them. */
  List<String> changes() throws SQLException {
    return read().stream()
        .filter(line -> !line.matches("(?s)(BEGIN|COMMIT|RELATION|TYPE).*"))
        .toList();
  }

  /** Confirms all that it has read, and waits until the server has noted that. */
  void confirm() throws SQLException {
    send(positions.getLast(), false);
    database.await(
        "bool_or(confirmed_flush_lsn >= '%s') FROM pg_replication_slots"
            .formatted(LogSequenceNumber.valueOf(positions.getLast()).asString()));
  }

  private void send(long flushed, boolean asksForReply) throws SQLException {
    ByteBuffer status = ByteBuffer.allocate(34).put((byte) 'r');
    status
        .putLong(flushed)
        .putLong(flushed)
        .putLong(flushed)
        .putLong(0)
        .put((byte) (asksForReply ? 1 : 0));
    copy.writeToCopy(status.array(), 0, status.capacity());
    copy.flushCopy();
  }

  private String text(ByteBuffer in) {
    char type = (char) in.get();
    return switch (type) {
      case 'B' -> "BEGIN";
      case 'C' -> "COMMIT";
      case 'Y' -> "TYPE " + string(in.position(in.position() + Integer.BYTES)) + "." + string(in);
      case 'R' -> relation(in);
      case 'I' -> "INSERT " + names.get(in.getInt()) + tuples(in);
      case 'U' -> "UPDATE " + names.get(in.getInt()) + tuples(in);
      case 'D' -> "DELETE " + names.get(in.getInt()) + tuples(in);
      case 'T' -> truncate(in);
      default -> throw new AssertionError("unknown message " + type);
    };
  }

  private String truncate(ByteBuffer in) {
    int count = in.getInt();
    var _ = in.get();
    return IntStream.range(0, count)
        .mapToObj(_ -> names.get(in.getInt()))
        .sorted()
        .collect(Collectors.joining(" ", "TRUNCATE ", ""));
  }

  private String relation(ByteBuffer in) {
    int oid = in.getInt();
    String schema = string(in);
    names.put(oid, string(in));
    StringBuilder text =
        new StringBuilder("RELATION " + schema + "." + names.get(oid) + " " + (char) in.get());
    for (int left = in.getShort(); left > 0; left--) {
      text.append(in.get() == 1 ? " *" : " ").append(string(in));
      int type = in.getInt();
      text.append(':').append(type < 10_000 ? type : "own").append(':').append(in.getInt());
    }
    return text.toString();
  }

  private static String tuples(ByteBuffer in) {
    StringBuilder text = new StringBuilder();
    while (in.hasRemaining()) {
      StringJoiner values = new StringJoiner("|", " " + (char) in.get() + "(", ")");
      for (int left = in.getShort(); left > 0; left--) {
        values.add(in.get() == 'n' ? "null" : string(in, in.getInt()));
      }
      text.append(values);
    }
    return text.toString();
  }

  private static String string(ByteBuffer in) {
    int length = 0;
    while (in.get(in.position() + length) != 0) {
      length++;
    }
    return string(in, length + 1).replace("\0", "");
  }

  private static String string(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Ends the stream, so that the slot is free. */
  @Override
  public void close() throws SQLException {
    try (connection) {
      if (copy.isActive()) {
        var _ = copy.endCopy();
      }
    }
  }
}
