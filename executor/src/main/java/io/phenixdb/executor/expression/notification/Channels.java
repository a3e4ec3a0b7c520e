package io.phenixdb.executor.expression.notification;

import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.shard.wire.Codecs;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The LISTEN registrations of a database. Thread-safe. */
public final class Channels {
  private final Map<Inbox, Set<String>> listeners = new ConcurrentHashMap<>();

  private volatile Consumer<Sent> relay = _ -> {};

  /** The notifications of one transaction. */
  private record Sent(List<Notification> notifications) {}

  /** Exchanges notifications with the other nodes, where all of them can commit transactions. */
  public void connectTo(StorageEngine engine) {
    Codecs codecs = new Codecs();
    engine.onBroadcast(message -> deliver(codecs.decode(Sent.class, message, engine.catalog())));
    relay = sent -> engine.broadcast(() -> codecs.encode(Sent.class, sent, engine.catalog()));
  }

  /** Sends what comes on a channel to an inbox from now on. */
  public void listen(String channel, Inbox inbox) {
    listeners.merge(
        inbox,
        Set.of(channel),
        (old, added) -> {
          Set<String> all = new HashSet<>(old);
          all.addAll(added);
          return Set.copyOf(all);
        });
  }

  /** Sends no more of a channel, or of any for null, to an inbox. */
  public void unlisten(@Nullable String channel, Inbox inbox) {
    listeners.computeIfPresent(
        inbox,
        (key, old) -> {
          Set<String> left = new HashSet<>(old);
          left.remove(channel);
          return channel == null || left.isEmpty() ? null : Set.copyOf(left);
        });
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

  private void deliver(Sent sent) {
    listeners.forEach((inbox, channels) -> {
      boolean any = false;
      for (Notification notification : sent.notifications()) {
        if (channels.contains(notification.channel())) {
          inbox.put(notification);
          any = true;
        }
      }
      if (any) {
        inbox.arrived();
      }
    });
  }
}
