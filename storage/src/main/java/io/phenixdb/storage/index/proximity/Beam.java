package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.KeySelection;
import java.util.Arrays;

/**
 * The nodes that a search has estimated, as {@link NodeKey}s. The beam proper has, in order, the
 * {@code width} nearest and all within {@code reach} times the squared distance of the last of
 * them. Hard queries, which have many nodes at about that distance, therefore get a larger beam.
 *
 * <p>The other nodes are kept unordered, so that the beam can be widened later. Reusable; confined
 * to one thread.
 */
final class Beam {
  /** The reach adds at most this many nodes, and this many more for each of the width. */
  private static final int MAX_REACHED = 1024;

  private static final int MAX_WIDENING = 4;

  private long[] keys = new long[64];
  private long[] rest = new long[1024];
  private int size;
  private int restSize;
  private int width;
  private int capacity;
  private float reach;
  private float limit;

  /** Forgets all nodes. None enters the beam proper before {@link #resize}. */
  void clear() {
    size = 0;
    restSize = 0;
    limit = Float.NEGATIVE_INFINITY;
  }

  void resize(int newWidth, float newReach) {
    width = newWidth;
    reach = newReach;
    capacity = reach > 1 ? MAX_REACHED + MAX_WIDENING * width : width;
    limit = Float.POSITIVE_INFINITY;
    admit(limit, width - size);
    if (size >= width && reach > 1) {
      admit(reach * estimate(width - 1), capacity - size);
    }
    reserveRest(size);
    trim();
  }

  /**
   * Appends the nearest other nodes up to an estimate, at most this many. Returns whether there
   * were any.
   */
  boolean admit(float bound, int most) {
    if (most <= 0) {
      return false;
    }
    long boundKey = NodeKey.of(bound, 0) | 0xffff_ffffL;
    int near = 0;
    for (int i = 0; i < restSize; i++) {
      long key = rest[i];
      if (key <= boundKey) {
        rest[i] = rest[near];
        rest[near++] = key;
        if (near == 2 * most + 32) { // Tightens the bound, so that most keys cost one comparison.
          KeySelection.select(rest, near, most);
          near = most;
          boundKey = Arrays.stream(rest, 0, most).max().orElseThrow();
        }
      }
    }
    int count = Math.min(near, most);
    KeySelection.smallest(rest, near, count);
    reserve(count);
    System.arraycopy(rest, 0, keys, size, count);
    size += count;
    int moved = Math.min(count, restSize - count);
    System.arraycopy(rest, restSize - moved, rest, 0, moved);
    restSize -= count;
    return count > 0;
  }

  /** Adds nodes, and returns the first place of the beam that has changed. */
  int offer(int[] nodes, float[] estimates, int count) {
    reserve(count);
    reserveRest(size + count);
    int first = Integer.MAX_VALUE;
    for (int i = 0; i < count; i++) {
      long key = NodeKey.of(estimates[i], nodes[i]);
      if (estimates[i] < limit) {
        first = Math.min(first, insert(key));
      } else if (estimates[i] < Float.POSITIVE_INFINITY) {
        rest[restSize++] = key;
      }
    }
    return first;
  }

  private int insert(long key) {
    int place = 0;
    for (int length = size; length > 0; length >>= 1) { // A binary search without branches.
      place += (int) (keys[place + (length >> 1)] - key >> 63) & (length + 1 >> 1);
    }
    System.arraycopy(keys, place, keys, place + 1, size++ - place);
    keys[place] = key;
    trim();
    return place;
  }

  private void trim() {
    if (size >= width) {
      limit = reach * estimate(width - 1);
      while (size > capacity || estimate(size - 1) > limit) {
        rest[restSize++] = keys[--size];
      }
      limit = size == capacity ? estimate(size - 1) : limit;
    }
  }

  private void reserve(int more) {
    if (keys.length < size + more) {
      keys = Arrays.copyOf(keys, 2 * (size + more));
    }
  }

  private void reserveRest(int more) {
    if (rest.length < restSize + more) {
      rest = Arrays.copyOf(rest, 2 * (restSize + more));
    }
  }

  /** Nodes in the beam proper. */
  int size() {
    return size;
  }

  boolean canWiden() {
    return restSize > 0;
  }

  /** The node in a place, nearest first. */
  int node(int place) {
    return NodeKey.node(keys[place]);
  }

  float estimate(int place) {
    return NodeKey.estimate(keys[place]);
  }

  /** Whether a place has any of some flags of {@link NodeKey}. */
  boolean has(int place, int flags) {
    return (keys[place] & flags) != 0;
  }

  void mark(int place, int flag) {
    keys[place] |= flag;
  }
}
