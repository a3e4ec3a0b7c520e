package io.phenixdb.executor.expression.notification;

import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.wire.Codecs;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The LISTEN registrations of a database, and the limit on its unread notifications. A sender
 * reserves room for each notification, so that a commit never has to drop one. Thread-safe.
 */
public final class Channels {
  /** The size of the notification queue. */
  static final long CAPACITY_BYTES = 64L << 20;

  /** What senders have reserved, and what some listener has not taken yet. */
  private final AtomicLong queuedBytes = new AtomicLong();

  /** The number of inboxes that listen to each channel. */
  private final Map<String, Integer> audience = new ConcurrentHashMap<>();

  private final Map<Inbox, Set<String>> listeners = new ConcurrentHashMap<>();

  private volatile Consumer<Sent> relay = _ -> {};

  /** The notifications of one transaction. */
  private record Sent(List<Notification> notifications) {}

  /** Exchanges notifications with the other nodes, where all of them can commit transactions. */
  public void connectTo(StorageEngine engine) {
    Codecs codecs = new Codecs();
    engine.onBroadcast(message -> {
      if (message.length == 0) {
        listeners.keySet().forEach(Inbox::lose);
      } else {
        listeners.keySet().stream().filter(Inbox::isFull).forEach(Inbox::lose);
        deliver(codecs.decode(Sent.class, message, engine.catalog()));
      }
    });
    relay = sent -> engine.broadcast(() -> codecs.encode(Sent.class, sent, engine.catalog()));
  }

  /** Sends what comes on a channel to an inbox from now on. */
  public void listen(String channel, Inbox inbox) {
    change(inbox, channels -> channels.add(channel));
  }

  /** Sends no more of a channel, or of any for null, to an inbox. */
  public void unlisten(@Nullable String channel, Inbox inbox) {
    change(inbox, channels -> channels.removeIf(each -> channel == null || each.equals(channel)));
  }

  private void change(Inbox inbox, Consumer<Set<String>> change) {
    listeners.compute(
        inbox,
        (_, old) -> {
          Set<String> before = old == null ? Set.of() : old;
          Set<String> after = new HashSet<>(before);
          change.accept(after);
          after.forEach(channel -> count(channel, 1));
          before.forEach(channel -> count(channel, -1));
          return after.isEmpty() ? null : Set.copyOf(after);
        });
  }

  private void count(String channel, int inboxes) {
    audience.merge(channel, inboxes, (known, added) -> known + added == 0 ? null : known + added);
  }

  /**
   * Reserves room for a notification of an open transaction, if it has a listener.
   *
   * @return the bytes that the caller must {@link #release} when the transaction ends
   * @throws DatabaseException 54000 when the queue is full
   */
  public long reserve(Notification notification) {
    long bytes = audience.containsKey(notification.channel()) ? notification.sizeBytes() : 0;
    if (bytes > 0 && queuedBytes.addAndGet(bytes) > CAPACITY_BYTES) {
      release(bytes);
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "too many notifications in the NOTIFY queue of %s MiB; send fewer in one transaction, or end the listeners that do not take theirs"
              .formatted(CAPACITY_BYTES >> 20));
    }
    return bytes;
  }

  /** Gives room in the queue back. */
  public void release(long bytes) {
    queuedBytes.addAndGet(-bytes);
  }

  /** The channels that an inbox gets, by their names. */
  public List<String> of(Inbox inbox) {
    return List.copyOf(new TreeSet<>(listeners.getOrDefault(inbox, Set.of())));
  }

  /** Hands out what one transaction has sent, equal ones once. */
  public void send(Collection<Notification> notifications) {
    if (!notifications.isEmpty()) {
      Sent sent = new Sent(List.copyOf(new LinkedHashSet<>(notifications)));
      deliver(sent);
      relay.accept(sent);
    }
  }

  /** The inboxes share the notifications, which take room until the last one has given them up. */
  private void deliver(Sent sent) {
    long bytes =
        sent.notifications().stream()
            .filter(each -> audience.containsKey(each.channel()))
            .mapToLong(Notification::sizeBytes)
            .sum();
    queuedBytes.addAndGet(bytes);
    AtomicInteger holders = new AtomicInteger(1);
    Runnable taken =
        () -> {
          if (holders.decrementAndGet() == 0) {
            release(bytes);
          }
        };
    listeners.forEach((inbox, channels) -> {
      List<Notification> own =
          sent.notifications().stream().filter(each -> channels.contains(each.channel())).toList();
      if (!own.isEmpty()) {
        holders.incrementAndGet();
        inbox.put(own, taken);
      }
    });
    taken.run();
  }
}
