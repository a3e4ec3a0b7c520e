package io.phenixdb.executor.connection.learning;

import java.util.LinkedHashMap;
import java.util.List;

/**
 * The last vertices of the contexts that applications have named, for all sessions of a database on
 * this node. Those that were silent for longest are forgotten first. Thread-safe.
 */
public final class NamedContexts {
  private static final int MAX_CONTEXTS = 1 << 14;

  private final LinkedHashMap<Key, List<Vertex>> trails = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * A context of one graph.
   *
   * @param identity a digest of its name and of its owner
   */
  record Key(String identity, long graphId) {}

  /** The vertices, the latest first. */
  synchronized List<Vertex> get(Key key) {
    return trails.getOrDefault(key, List.of());
  }

  synchronized void put(Key key, List<Vertex> trail) {
    trails.put(key, trail);
    if (trails.size() > MAX_CONTEXTS) {
      trails.pollFirstEntry();
    }
  }
}
