package io.phenixdb.storage.index.pgm.dense;

import io.phenixdb.storage.index.pgm.SearchGuard;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Partitions the vertices of a graph into parts of similar work, and reports progress to a guard.
 * The parts depend only on the graph, so sums do not depend on the number of threads. Used by one
 * thread; the parts run on several.
 */
public final class VertexParts {
  /** Vertices and edges of a part: for most algorithms less than a millisecond. */
  public static final int PART_WORK = 1 << 16;

  private static final int MOST_PARTS = 1 << 12;

  private final int[] bounds;
  private final SearchGuard guard;
  private final long total;
  private final AtomicLong done = new AtomicLong();

  /** Looks at the vertices {@code from .. to - 1} of a part. */
  @FunctionalInterface
  public interface Step {
    /** May be called on any thread; ends soon. */
    void over(int part, int from, int to);
  }

  private VertexParts(int[] bounds, SearchGuard guard, long total) {
    this.bounds = bounds;
    this.guard = guard;
    this.total = total;
  }

  /**
   * Parts by the number of edges.
   *
   * @param edges those that a pass looks at
   * @param passes how often the vertices will be gone through, 0 when unknown
   */
  public static VertexParts of(EdgeLists edges, SearchGuard guard, int passes) {
    return of(edges, guard, passes, PART_WORK);
  }

  /** As above, with about this many vertices and edges a part. */
  public static VertexParts of(EdgeLists edges, SearchGuard guard, int passes, int partWork) {
    long work = (long) edges.edgeCount() + edges.vertexCount();
    int count = (int) Math.clamp(work / partWork, 1, MOST_PARTS);
    long total = passes == 0 ? -1 : (long) passes * edges.vertexCount();
    return new VertexParts(edges.parts(count), guard, total);
  }

  /** How many parts there are: at least one. */
  public int count() {
    return bounds.length - 1;
  }

  /** Where a part starts; for {@link #count} the number of vertices. */
  public int start(int part) {
    return bounds[part];
  }

  /** Takes a step over all parts and returns when all have been looked at. */
  public void forAll(Step step) {
    forRange(0, count(), step);
  }

  /** Takes a step over the parts {@code first .. end - 1}. */
  public void forRange(int first, int end, Step step) {
    guard.inParallel(
        end - first,
        number -> {
          int part = first + number;
          step.over(part, bounds[part], bounds[part + 1]);
          guard.progress(done.addAndGet(bounds[part + 1] - bounds[part]), total);
        });
  }
}
