package io.phenixdb.cluster.balance;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One change of a shard's placement.
 *
 * @param from the node that loses a replica or the leadership, or null
 * @param to the node that gains it, or null
 */
public record Step(
    Action action, int shard, @Nullable String from, @Nullable String to, String reason) {
  /** What a step does. */
  public enum Action {
    /** The new replica takes the role of the old one. */
    MOVE_REPLICA,
    ADD_VOTER,
    ADD_LISTENER,
    DROP_REPLICA,
    MOVE_LEADER,
    SPLIT,
    /** The shards up to this one get equal parts of the hash ring. Missing ones are created. */
    RESHARD;

    /** As {@code sys.shard_moves} shows it. */
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }
}
