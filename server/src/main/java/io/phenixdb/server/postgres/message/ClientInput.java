package io.phenixdb.server.postgres.message;

import io.phenixdb.server.limit.ClientPace;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Reads a client's messages. An oversized message is refused before it is read. Memory is allocated
 * as bytes arrive, not from the announced length.
 *
 * <p>One thread reads; meanwhile another one may ask {@link #isGone}.
 */
public final class ClientInput {
  /** What is read before a message is complete counts against the client's patience. */
  private static final int PATIENCE_MILLIS = 30_000;

  private static final int BYTES_PER_SECOND = 1024;
  private static final int BUFFER_BYTES = 8192;
  private static final int LENGTH_BYTES = 4;

  private final Socket socket;
  private final InputStream stream;
  private final ReentrantLock reading = new ReentrantLock();
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int position;
  private int limit;
  private int timeoutMillis = -1;
  private boolean ended;

  /** Reads from a socket, which the caller closes. */
  public ClientInput(Socket socket) throws IOException {
    this.socket = socket;
    this.stream = socket.getInputStream();
  }

  /**
   * Waits for the first byte of the next message.
   *
   * @param millis how long, 0 for any time
   * @return whether there is one, or the client has ended; false when the time is over
   */
  public boolean await(int millis) throws IOException {
    reading.lock();
    try {
      return position < limit || ended || fill(millis);
    } finally {
      reading.unlock();
    }
  }

  /** Whether unread bytes have arrived. */
  public boolean hasMore() {
    reading.lock();
    try {
      return position < limit;
    } finally {
      reading.unlock();
    }
  }

  /** Whether the next message has arrived and has a given type. */
  public boolean isNext(char type) {
    reading.lock();
    try {
      return position < limit && buffer[position] == type;
    } finally {
      reading.unlock();
    }
  }

  /**
   * The next message, waiting for it.
   *
   * @param maxBytes its greatest length
   * @return null when the client has ended
   * @throws DatabaseException 08P01 for a length that cannot be, 54000 for one above the limit,
   *     08006 for a client that stalls in the middle
   */
  public @Nullable ClientMessage next(long maxBytes) throws IOException {
    reading.lock();
    try {
      if (position == limit && !ended) {
        fill(0);
      }
      if (position == limit) {
        return null;
      }
      char type = (char) (buffer[position++] & 0xff);
      return body(type, maxBytes);
    } finally {
      reading.unlock();
    }
  }

  /** The length of the next message, waiting for it; 0 when the client has ended. */
  public int nextLength() throws IOException {
    reading.lock();
    try {
      if (position == limit && !ended) {
        fill(0);
      }
      if (position == limit) {
        return 0;
      }
      if (limit - position <= LENGTH_BYTES) {
        gather(
            1 + LENGTH_BYTES, new ClientPace(PATIENCE_MILLIS, BYTES_PER_SECOND, System::nanoTime));
      }
      return new ClientMessage('\0', buffer, position + 1, limit).int32();
    } finally {
      reading.unlock();
    }
  }

  /** The first message of a connection, which has no type; null when there is none. */
  public @Nullable ClientMessage first(long maxBytes) throws IOException {
    reading.lock();
    try {
      return position == limit && !fill(PATIENCE_MILLIS) || ended ? null : body('\0', maxBytes);
    } finally {
      reading.unlock();
    }
  }

  private ClientMessage body(char type, long maxBytes) throws IOException {
    ClientPace pace = new ClientPace(PATIENCE_MILLIS, BYTES_PER_SECOND, System::nanoTime);
    gather(LENGTH_BYTES, pace);
    int length = new ClientMessage(type, buffer, position, position + LENGTH_BYTES).int32();
    position += LENGTH_BYTES;
    int bodyBytes = length - LENGTH_BYTES;
    if (bodyBytes < 0) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION, "a message cannot have a length of " + length + " bytes");
    }
    if (length > maxBytes) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the message has "
              + length
              + " bytes and may have "
              + maxBytes
              + "; send less at a time, or raise max_request_mib");
    }
    if (bodyBytes <= buffer.length) {
      gather(bodyBytes, pace);
      position += bodyBytes;
      return new ClientMessage(type, buffer, position - bodyBytes, position);
    }
    return new ClientMessage(type, large(bodyBytes, pace), 0, bodyBytes);
  }

  /** Makes the next bytes stand in the buffer one after the other. */
  private void gather(int count, ClientPace pace) throws IOException {
    while (limit - position < count) {
      pace.waitFromNow();
      int before = limit - position;
      if (!fill(PATIENCE_MILLIS) || ended || !pace.keepsUp(limit - position - before)) {
        throw incomplete();
      }
    }
  }

  private byte[] large(int count, ClientPace pace) throws IOException {
    byte[] bytes = new byte[Math.min(count, 2 * BUFFER_BYTES)];
    int read = limit - position;
    System.arraycopy(buffer, position, bytes, 0, read);
    position = limit;
    while (read < count) {
      if (read == bytes.length) {
        bytes = Arrays.copyOf(bytes, (int) Math.min(count, bytes.length * 2L));
      }
      pace.waitFromNow();
      int more = read(bytes, read, bytes.length - read, PATIENCE_MILLIS);
      if (more <= 0 || !pace.keepsUp(more)) {
        throw incomplete();
      }
      read += more;
    }
    return bytes;
  }

  private static DatabaseException incomplete() {
    return new DatabaseException(
        SqlState.CONNECTION_FAILURE, "the client has sent a part of a message and no more");
  }

  /** Reads more bytes; returns false on a timeout. */
  private boolean fill(int millis) throws IOException {
    if (position > 0) {
      System.arraycopy(buffer, position, buffer, 0, limit - position);
      limit -= position;
      position = 0;
    }
    int more = read(buffer, limit, buffer.length - limit, millis);
    ended |= more < 0;
    limit += Math.max(0, more);
    return more != 0;
  }

  /** Returns the number of bytes, -1 at the end, 0 when the time is over. */
  private int read(byte[] bytes, int offset, int length, int millis) throws IOException {
    if (millis != timeoutMillis) {
      socket.setSoTimeout(millis);
      timeoutMillis = millis;
    }
    try {
      return stream.read(bytes, offset, length);
    } catch (SocketTimeoutException e) {
      return 0;
    } catch (IOException e) {
      return -1; // reset by the client, or closed by the server
    }
  }

  /**
   * Whether the client has disconnected and left no unread message. It can be detected only while
   * no thread reads, and takes at most a millisecond.
   */
  public boolean isGone() throws IOException {
    if (!reading.tryLock()) {
      return false; // who reads finds out
    }
    try {
      if (!ended && limit < buffer.length) {
        int more = read(buffer, limit, buffer.length - limit, 1);
        ended = more < 0;
        limit += Math.max(0, more);
      }
      return ended && position == limit;
    } finally {
      reading.unlock();
    }
  }
}
