package io.phenixdb.benchmarks.remote;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * A client of PostgreSQL's protocol that takes rows and does nothing with them: what it measures is
 * the server. Logs in without a password; confined to a thread.
 */
final class PlainClient implements AutoCloseable {
  private static final int PROTOCOL = 3 << 16;
  private static final int BUFFER_BYTES = 1 << 20;
  private static final int HEADER_BYTES = 5;
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private final Socket socket;
  private final InputStream in;
  private final DataOutputStream out;

  /** What was read; messages are shorter than it. */
  private final byte[] buffer = new byte[BUFFER_BYTES];

  private int position;
  private int limit;

  /** Connects on the loopback interface. */
  PlainClient(int port, String user, String database) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    in = socket.getInputStream();
    out = new DataOutputStream(socket.getOutputStream());
    byte[] opening = text("user", user, "database", database, "");
    out.writeInt(8 + opening.length);
    out.writeInt(PROTOCOL);
    out.write(opening);
    readAnswer();
  }

  /** Runs a query whose values come in binary; returns the number of its rows. */
  int fetch(String sql) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    DataOutputStream messages = new DataOutputStream(request);
    message(messages, 'P', text("", sql), new byte[2]);
    // No formats and values of parameters; one format for all columns, which is binary.
    message(messages, 'B', text("", ""), new byte[] {0, 0, 0, 0, 0, 1, 0, 1});
    message(messages, 'E', text(""), new byte[4]);
    message(messages, 'S', new byte[0], new byte[0]);
    out.write(request.toByteArray());
    return readAnswer();
  }

  private static void message(DataOutputStream to, char type, byte[] texts, byte[] rest)
      throws IOException {
    to.writeByte(type);
    to.writeInt(4 + texts.length + rest.length);
    to.write(texts);
    to.write(rest);
  }

  private static byte[] text(String... texts) {
    return (String.join("\0", texts) + "\0").getBytes(StandardCharsets.UTF_8);
  }

  /** Reads until the server waits for the next request; returns how many rows came. */
  private int readAnswer() throws IOException {
    int rows = 0;
    while (true) {
      require(HEADER_BYTES);
      int type = buffer[position];
      int end = 1 + (int) INT.get(buffer, position + 1);
      require(end);
      if (type == 'E') {
        throw new IOException(new String(buffer, position, end, StandardCharsets.UTF_8));
      }
      position += end;
      if (type == 'D') {
        rows++;
      } else if (type == 'Z') {
        return rows;
      }
    }
  }

  /** Waits until this many unread bytes are buffered. */
  private void require(int count) throws IOException {
    if (limit - position >= count) {
      return;
    }
    System.arraycopy(buffer, position, buffer, 0, limit - position);
    limit -= position;
    position = 0;
    while (limit < count) {
      int read = in.read(buffer, limit, buffer.length - limit);
      if (read <= 0) {
        throw new EOFException("the server has closed the connection");
      }
      limit += read;
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
