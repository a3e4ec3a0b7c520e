package io.phenixdb.server.postgres.replication;

import io.phenixdb.executor.session.HeldSlot;
import io.phenixdb.executor.session.Workspace;
import io.phenixdb.executor.system.replication.SlotStream;
import io.phenixdb.server.postgres.message.ClientInput;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.EOFException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs one START_REPLICATION: it sends commits and reads the client's status updates. */
final class StreamSender {
  /** How often an idle stream looks for commits. */
  private static final int PAUSE_MILLIS = 50;

  /** After a portion, commits gather for this long, because each portion has a fixed cost. */
  private static final int BUSY_PAUSE_MILLIS = 200;

  private static final long STORE_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long KEEPALIVE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final int MAX_MESSAGE_BYTES = 1024;

  private final ReplicationMode.Client client;
  private final HeldSlot slot;
  private final SlotStream stream;
  private final PgOutput output;
  private long toldPosition;
  private long toldNanos = System.nanoTime();
  private long storedNanos = toldNanos;

  /** When the client was asked for a reply that it still owes, or null. */
  private @Nullable Long askedNanos;

  private boolean more;

  StreamSender(ReplicationMode.Client client, HeldSlot slot, SlotStream stream) {
    this.client = client;
    this.slot = slot;
    this.stream = stream;
    this.output = new PgOutput(client.out());
  }

  /** Returns when the client has ended the stream. */
  void run(Workspace workspace) throws IOException {
    client.out().begin('W').int8(0).int16(0).end();
    boolean busy;
    do {
      client.requireNotCancelled();
      more = false;
      busy = slot.isBehind();
      if (busy) {
        workspace.run(context -> more = stream.send(context, output));
      }
      long now = System.nanoTime();
      if (now - toldNanos > KEEPALIVE_NANOS) {
        askedNanos = askedNanos == null ? Long.valueOf(now) : askedNanos;
        toldNanos = now;
        keepalive(true);
      } else if (!more && slot.sent() != toldPosition) {
        keepalive(false);
      }
      client.out().flush();
      if (now - storedNanos > STORE_NANOS) {
        storedNanos = now;
        slot.storePosition();
      }
    } while (receive(more ? 0 : busy ? BUSY_PAUSE_MILLIS : PAUSE_MILLIS));
    client.out().begin('c').end();
  }

  private void keepalive(boolean asksForReply) {
    toldPosition = slot.sent();
    output.keepalive(toldPosition, asksForReply);
  }

  /** Reads the client's messages for some time, and returns whether the stream continues. */
  private boolean receive(int millis) throws IOException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    ClientInput in = client.in();
    long left = millis;
    while (in.await((int) Math.max(1, left))) {
      if (!handle(in.next(MAX_MESSAGE_BYTES))) {
        return false;
      }
      askedNanos = null;
      left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      if (left <= 0 && !in.hasMore()) {
        break;
      }
    }
    if (askedNanos instanceof Long asked && System.nanoTime() - asked > SILENCE_NANOS) {
      throw new IOException("the client of a replication slot does not reply");
    }
    return true;
  }

  private boolean handle(@Nullable ClientMessage message) throws IOException {
    if (message == null || message.type() == 'X') {
      throw new EOFException("the client of a replication slot has gone");
    }
    if (message.type() == 'c') {
      return false;
    }
    int kind = message.type() == 'd' ? message.int8() : 0;
    if (kind == 'r') {
      var _ = message.int64(); // What is only written may still be lost.
      slot.confirm(message.int64());
      var _ = message.bytes(2 * Long.BYTES);
      if (message.int8() != 0) {
        keepalive(false);
      }
    } else if (kind != 'h') {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION,
          "the client of a replication slot may send only status updates");
    }
    return true;
  }
}
