package io.phenixdb.cluster.balance;

import java.util.Map;

/**
 * Where the requests to a shard's leader come from.
 *
 * @param requestsPerSecond by the node of the session
 * @param routedPerSecond the statements that drivers send to the leader, wherever it is
 * @param fragmentProcessors how many processors the fragments of queries keep busy
 */
public record ClientLoad(
    Map<String, Double> requestsPerSecond, double routedPerSecond, double fragmentProcessors) {
  /** The load of a shard that is idle, or that was not measured. */
  public static final ClientLoad NONE = new ClientLoad(Map.of(), 0, 0);

  public ClientLoad {
    requestsPerSecond = Map.copyOf(requestsPerSecond);
  }
}
