package io.phenixdb.server.postgres.session;

import io.phenixdb.server.postgres.message.ClientInput;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that a client sends for a COPY, until it says that these are all. A client that ends
 * before, or says that it has failed, raises 08006 or 57014, so that nothing of the COPY stays.
 */
final class CopyStream extends InputStream {
  private static final int ASK_MILLIS = 1000;

  private final ClientInput in;
  private final Supplier<SessionLimits> limits;
  private final BooleanSupplier cancelled;
  private @Nullable ClientMessage piece;
  private boolean ended;

  /**
   * Reads from a client.
   *
   * @param cancelled asked while the client sends nothing
   */
  CopyStream(ClientInput in, Supplier<SessionLimits> limits, BooleanSupplier cancelled) {
    this.in = in;
    this.limits = limits;
    this.cancelled = cancelled;
  }

  @Override
  public int read() {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    if (length == 0) {
      return 0;
    }
    while (!ended && (piece == null || piece.remaining() == 0)) {
      piece = next();
    }
    return ended ? -1 : Objects.requireNonNull(piece).copyTo(bytes, offset, length);
  }

  /** Passes over all that is left. */
  void finish() {
    while (!ended) {
      next();
    }
  }

  /** The next bytes; null when there are none in the message. */
  private @Nullable ClientMessage next() {
    ClientMessage message = receive();
    if (message == null) {
      ended = true;
      throw new DatabaseException(
          SqlState.CONNECTION_FAILURE, "the client has gone in the middle of a COPY");
    }
    switch (message.type()) {
      case 'd' -> {
        return message;
      }
      case 'c' -> ended = true;
      case 'f' -> {
        ended = true;
        throw new DatabaseException(
            SqlState.QUERY_CANCELED, "COPY from stdin failed: " + message.string());
      }
      case 'H', 'S' -> {
        // Clients send them with the statement, before they know that it is a COPY.
      }
      default -> {
        ended = true;
        throw new DatabaseException(
            SqlState.PROTOCOL_VIOLATION,
            "the client sends '" + message.type() + "' where rows of a COPY should be");
      }
    }
    return null;
  }

  private void awaitIdleClient() throws IOException {
    try (Waiting _ = Waiting.begin()) {
      do {
        if (cancelled.getAsBoolean()) {
          throw new DatabaseException(
              SqlState.QUERY_CANCELED, "canceling statement due to user request");
        }
      } while (!in.await(ASK_MILLIS));
    }
  }

  private @Nullable ClientMessage receive() {
    try {
      if (!in.await(ASK_MILLIS)) {
        awaitIdleClient();
      }
      return in.next(limits.get().messageBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
