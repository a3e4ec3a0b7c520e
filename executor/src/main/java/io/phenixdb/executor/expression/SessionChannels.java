package io.phenixdb.executor.expression;

import io.phenixdb.executor.expression.notification.Notification;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The channels of LISTEN and NOTIFY as a statement uses them. Changes take effect when the
 * transaction commits.
 */
public interface SessionChannels {
  /** The session hears of a channel; 22023 for a name that is too long. */
  void listen(String channel);

  /** It does no more; null for all channels. */
  void unlisten(@Nullable String channel);

  /** All who listen get a text; 22023 when it or the name is too long. */
  void send(String channel, String payload);

  /** The channels that the session listens to. */
  List<String> listening();

  /** Returns the pending notifications, waiting at most this many milliseconds for one. */
  List<Notification> take(long millis, Runnable check);
}
