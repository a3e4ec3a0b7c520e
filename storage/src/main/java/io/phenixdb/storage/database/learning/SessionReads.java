package io.phenixdb.storage.database.learning;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The vertices that each session has read last, however long ago. Sessions beyond some thousand are
 * forgotten, those that have been silent for longest first. Confined to one thread.
 */
final class SessionReads {
  /** What a session is remembered by. */
  static final int MAX_VERTICES = 8;

  private static final int MAX_SESSIONS = 4096;

  private static final int[] NOTHING = {};

  private final Map<Long, int[]> latest =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, int[]> eldest) {
          return size() > MAX_SESSIONS;
        }
      };

  /** What a session has read before, the latest first; not to be changed. */
  int[] before(long session) {
    return latest.getOrDefault(session, NOTHING);
  }

  /** Adds what a statement of a session has read, in order. */
  void add(long session, int[] vertices) {
    int[] before = before(session);
    int own = Math.min(vertices.length, MAX_VERTICES);
    int[] after = new int[Math.min(own + before.length, MAX_VERTICES)];
    for (int i = 0; i < after.length; i++) {
      after[i] = i < own ? vertices[vertices.length - 1 - i] : before[i - own];
    }
    latest.put(session, after);
  }
}
