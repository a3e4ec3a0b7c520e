package io.phenixdb.cluster.balance;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** For how long a condition has held without a break, for each key. Confined to one thread. */
final class Streaks<K> {
  private Map<K, Long> sinceMillis = Map.of();
  private long nowMillis;

  /** Notes the keys for which the condition holds now. */
  void observe(Stream<K> holding, long millis) {
    Map<K, Long> before = sinceMillis;
    sinceMillis =
        holding.collect(Collectors.toMap(key -> key, key -> before.getOrDefault(key, millis)));
    nowMillis = millis;
  }

  boolean hasLasted(K key, long millis) {
    return sinceMillis.get(key) instanceof Long since && nowMillis - since >= millis;
  }
}
