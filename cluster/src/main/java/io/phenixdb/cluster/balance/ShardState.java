package io.phenixdb.cluster.balance;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicas and the load of a shard.
 *
 * @param leader null while it has none
 * @param listeners replicas that serve reads but do not vote
 * @param failing the members whose replicas are out of service although their nodes may respond
 */
public record ShardState(
    int shard,
    @Nullable String leader,
    List<String> voters,
    List<String> listeners,
    Set<String> failing,
    Load load) {
  public ShardState {
    voters = List.copyOf(voters);
    listeners = List.copyOf(listeners);
    failing = Set.copyOf(failing);
  }

  /**
   * What a shard holds and serves.
   *
   * @param ringShare its part of the hash ring, from 0 to 1
   * @param readsPerSecond of all replicas together
   */
  public record Load(double ringShare, long bytes, double readsPerSecond, double writesPerSecond) {}

  /** The voters, then the listeners. */
  public List<String> members() {
    return Stream.concat(voters.stream(), listeners.stream()).toList();
  }

  boolean has(String node) {
    return voters.contains(node) || listeners.contains(node);
  }
}
