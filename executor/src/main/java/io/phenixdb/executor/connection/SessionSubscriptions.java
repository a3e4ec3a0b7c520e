package io.phenixdb.executor.connection;

import io.phenixdb.executor.expression.SessionChannels;
import io.phenixdb.executor.expression.notification.Channels;
import io.phenixdb.executor.expression.notification.Inbox;
import io.phenixdb.executor.expression.notification.Notification;
import io.phenixdb.executor.session.transaction.TransactionEffects;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** LISTEN and NOTIFY of one session; what they do waits for the transaction to commit. */
final class SessionSubscriptions implements SessionChannels {
  private final Channels channels;
  private final TransactionEffects effects;
  private final long sessionId;
  private final Inbox inbox = new Inbox();

  /** What the open transaction sends. An equal notification is sent once. */
  private final Set<Notification> pending = new HashSet<>();

  SessionSubscriptions(Channels channels, TransactionEffects effects, long sessionId) {
    this.channels = channels;
    this.effects = effects;
    this.sessionId = sessionId;
  }

  Inbox inbox() {
    return inbox;
  }

  @Override
  public void listen(String channel) {
    Notification.requireChannel(channel);
    effects.add(new Subscription(() -> channels.listen(channel, inbox)));
  }

  @Override
  public void unlisten(@Nullable String channel) {
    effects.add(new Subscription(() -> channels.unlisten(channel, inbox)));
  }

  private record Subscription(Runnable change) implements TransactionEffects.Effect {
    @Override
    public void commit() {
      change.run();
    }

    @Override
    public boolean needsCommit() {
      return true;
    }
  }

  @Override
  public void send(String channel, String payload) {
    Notification notification = new Notification(channel, payload, sessionId);
    if (!pending.contains(notification)) {
      long bytes = channels.reserve(notification);
      pending.add(notification);
      effects.add(
          new TransactionEffects.Sending(
              notification,
              () -> {
                pending.remove(notification);
                channels.release(bytes);
              }));
    }
  }

  @Override
  public List<String> listening() {
    return channels.of(inbox);
  }

  @Override
  public List<Notification> take(long millis, Runnable check) {
    return inbox.take(millis, check);
  }

  /** The session has ended. */
  void close() {
    channels.unlisten(null, inbox);
    inbox.close();
  }
}
