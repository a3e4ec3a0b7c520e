package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.expression.notification.Inbox;
import io.phenixdb.executor.expression.notification.Notification;
import io.phenixdb.server.postgres.message.ServerOutput;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Sends notifications to a client: before ReadyForQuery, or at once while it is idle. The
 * connection's thread and the notifying thread never write concurrently.
 */
final class Arrivals {
  private static final Logger LOG = System.getLogger(Arrivals.class.getName());

  private final Inbox inbox;
  private final ServerOutput out;
  private final BooleanSupplier idle;
  private final AtomicBoolean called = new AtomicBoolean();
  private final ReentrantLock turn = new ReentrantLock();
  private volatile boolean telling;

  /**
   * Tells what comes into an inbox from now on.
   *
   * @param idle whether the client waits for nothing and has no transaction open
   */
  Arrivals(Inbox inbox, ServerOutput out, BooleanSupplier idle) {
    this.inbox = inbox;
    this.out = out;
    this.idle = idle;
    inbox.onArrival(this::arrived);
  }

  /** One thread that waits for its turn is enough for all that comes meanwhile. */
  private void arrived() {
    if (called.compareAndSet(false, true)) {
      Thread.ofVirtual().name("phenix-postgres-notify").start(this::tellAtOnce);
    }
  }

  /** The connection's thread is about to handle a message; {@link #leave} must follow. */
  void enter() {
    turn.lock();
  }

  void leave() {
    turn.unlock();
  }

  private void tellAtOnce() {
    turn.lock();
    called.set(false);
    try {
      if (idle.getAsBoolean()) {
        telling = true;
        tell();
        out.flush();
      }
    } catch (UncheckedIOException e) {
      LOG.log(Level.DEBUG, "a client has gone before it was told: {0}", e.getMessage());
    } finally {
      telling = false;
      turn.unlock();
    }
  }

  /** Writes what has arrived; the caller has the turn. */
  void tell() {
    for (Notification each : inbox.take()) {
      out.begin('A')
          .int32((int) each.sessionId())
          .string(each.channel())
          .string(each.payload())
          .end();
    }
  }

  /** Whether notifications are being sent to an idle client, which need not read them soon. */
  boolean isTellingIdleClient() {
    return telling;
  }
}
