package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.index.pgm.path.GraphPath;
import io.phenixdb.storage.index.pgm.path.PathIterator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers many pairs with the same start from one search for all its destinations. Each pair
 * advances that search a little, so it costs about as much as a search from both ends would, and
 * nothing once it has ended. Only for searches that select one path for each destination.
 */
final class SharedStart implements AutoCloseable {
  /** Fewer pairs are searched from both ends. */
  private static final int MIN_PAIRS = 8;

  private static final int PATHS_A_PAIR = 256;
  private static final int BYTES_A_PATH = 256;
  private static final int BYTES_AN_EDGE = 32;

  private final Buffer buffer;
  private final Map<Integer, GraphPath> found = new HashMap<>();
  private long foundBytes;
  private int start = -1;
  private int pairs;
  private @Nullable PathIterator search;
  private boolean ended;

  SharedStart(ExecutionContext context) {
    this.buffer = new Buffer(context.memory());
  }

  /**
   * The path between two vertices, or null if it is not known yet whether there is one.
   *
   * @param toAll opens the search from the start
   */
  @Nullable PathIterator paths(int from, int to, Supplier<PathIterator> toAll) {
    if (from != start) {
      restart(from);
    }
    if (++pairs < MIN_PAIRS) {
      return null;
    }
    PathIterator paths = search == null ? toAll.get() : search;
    search = paths;
    for (int i = 0; i < PATHS_A_PAIR && !ended && !found.containsKey(to); i++) {
      if (paths.next() instanceof GraphPath path) {
        found.put(path.lastVertex(), path.copy());
        foundBytes += BYTES_A_PATH + (long) BYTES_AN_EDGE * path.length();
      } else {
        ended = true;
      }
    }
    buffer.resize(foundBytes);
    Iterator<GraphPath> path = Stream.ofNullable(found.get(to)).iterator();
    return path.hasNext() || ended ? () -> path.hasNext() ? path.next() : null : null;
  }

  private void restart(int from) {
    start = from;
    pairs = 0;
    search = null;
    ended = false;
    found.clear();
    foundBytes = 0;
  }

  @Override
  public void close() {
    buffer.close();
  }
}
