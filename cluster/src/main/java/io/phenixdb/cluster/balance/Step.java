package io.phenixdb.cluster.balance;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One change of a group's placement.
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
    /** Moves the leader too, but only if that aborts no transaction. */
    FOLLOW_CLIENTS,
    /** A new group takes half of this one. */
    SPLIT,
    /** The shards up to this one get equal parts of the hash ring. Missing ones are created. */
    RESHARD,
    /** The shards are spread over the groups up to this one. */
    REGROUP;

    /** Whether it changes the leader and nothing else. */
    public boolean movesLeader() {
      return this == MOVE_LEADER || this == FOLLOW_CLIENTS;
    }

    /** Whether it changes which group stores a row. */
    public boolean movesRows() {
      return this == SPLIT || this == RESHARD || this == REGROUP;
    }

    /** As {@code sys.shard_moves} shows it. */
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }
}
