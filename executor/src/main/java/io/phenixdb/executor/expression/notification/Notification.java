package io.phenixdb.executor.expression.notification;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;

/**
 * A message to all who listen to a channel. Immutable.
 *
 * @param channel its name, as {@link #requireChannel} allows
 * @param payload a text of less than {@value #MAX_PAYLOAD_BYTES} bytes, or empty
 * @param sessionId the sender
 */
public record Notification(String channel, String payload, long sessionId) {
  private static final int MAX_CHANNEL_BYTES = 63;
  private static final int MAX_PAYLOAD_BYTES = 8000;
  private static final int OVERHEAD_BYTES = 64;

  /** 22023 for a name or text that is too long, and for no name. */
  public Notification {
    requireChannel(channel);
    int length = payload.getBytes(StandardCharsets.UTF_8).length;
    if (length >= MAX_PAYLOAD_BYTES) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "a notification has "
              + length
              + " bytes and must have less than "
              + MAX_PAYLOAD_BYTES
              + "; store the text and send its key");
    }
  }

  /** About how much of the heap it takes. */
  long sizeBytes() {
    return OVERHEAD_BYTES + channel.length() + (long) payload.length();
  }

  /** Raises 22023 for a text that is no channel's name. */
  public static void requireChannel(String name) {
    int length = name.getBytes(StandardCharsets.UTF_8).length;
    if (length == 0 || length > MAX_CHANNEL_BYTES) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "the name of a channel has 1 to " + MAX_CHANNEL_BYTES + " bytes, not " + length);
    }
  }
}
