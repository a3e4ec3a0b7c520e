package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.runtime.schedule.ParallelParts;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds a graph in bounded steps, each on all cores. Confined to the maintaining thread.
 *
 * <ol>
 *   <li>The vectors are encoded in the order of the table. Nothing after that reads them, if there
 *       are codes.
 *   <li>The nodes are linked from coarse to fine: every 64th, then every 8th, then the rest. The
 *       early passes make the long links. Nodes with codes are numbered in the order of the tree's
 *       leaves, so the last pass finds most codes in the cache.
 * </ol>
 */
final class GraphBuild {
  /**
   * Nodes that one step links. A graph of at most this size is built by one thread, and so is
   * reproducible.
   */
  private static final int STEP_NODES = 1 << 15;

  private static final int STEP_ENCODED = 4 * STEP_NODES;
  private static final int[] STRIDES = {64, 8, 1};

  /** Consecutive nodes of a pass that one thread links. */
  private static final int RUN = 512;

  /** The degree times the build effort that the sizes of steps assume. */
  private static final int USUAL_WORK = 32 * 64;

  private static final int LOCKS = 251;
  private static final int[] NO_NODES = {};

  private final Graph graph;
  private final int count;
  private final boolean withLinks;
  private boolean caughtUp;
  private boolean encoded;
  private long nextRowId;
  private int pass;

  /** Counts the nodes of the pass. */
  private int cursor;

  /** A build over the nodes that a graph has now. */
  GraphBuild(Graph graph, boolean withLinks) {
    this.graph = graph;
    this.count = graph.nodes().count();
    this.withLinks = withLinks;
    this.encoded = !graph.hasCodes();
  }

  Graph graph() {
    return graph;
  }

  boolean isDone() {
    return encoded && (!withLinks || pass == STRIDES.length);
  }

  /** About the number of linked nodes. */
  int linked() {
    return pass == STRIDES.length ? count : cursor;
  }

  /** Does a part of the work. The graph must be told of all changes from the first call on. */
  void step() {
    if (!caughtUp) {
      graph.catchUp();
      caughtUp = true;
    }
    if (!encoded) {
      long[] rowIds = graph.nodes().rowIds(nextRowId).limit(STEP_ENCODED).toArray();
      graph.encode(rowIds);
      encoded = rowIds.length < STEP_ENCODED;
      nextRowId = encoded ? 0 : rowIds[STEP_ENCODED - 1] + 1;
    }
    for (int budget = scaled(graph.hasCodes() ? STEP_NODES : STEP_NODES / 4, graph);
        encoded && budget > 0 && !isDone(); ) {
      int all = Math.ceilDiv(count, STRIDES[pass]);
      int end = Math.min(all, cursor + budget);
      graph.link(records -> linkPass(records, end));
      budget -= end - cursor;
      cursor = end == all ? 0 : end;
      pass += end == all ? 1 : 0;
    }
  }

  private Graph.Links linkPass(Records records, int end) {
    records.reserve(count);
    int[] entries = entries(count);
    inRuns(
        graph,
        cursor,
        end,
        pass > 0 && count > STEP_NODES,
        (linker, from, to) -> {
          for (int place = from; place < to; place++) {
            int node = place * STRIDES[pass];
            if (pass == 0) {
              linker.link(
                  node,
                  count,
                  NO_NODES,
                  IntStream.concat(Arrays.stream(entries(node)), IntStream.of(node - STRIDES[0]))
                      .toArray());
            } else if (node % STRIDES[pass - 1] != 0) {
              linker.link(
                  node, count, graph.hasCodes() ? nearby(node, place > from) : NO_NODES, entries);
            }
          }
        });
    return new Graph.Links(records, count, entries);
  }

  /** The nearest linked nodes by number, on both sides. */
  private int[] nearby(int node, boolean previousIsLinked) {
    int coarse = node - node % STRIDES[pass - 1];
    return new int[] {previousIsLinked ? node - STRIDES[pass] : coarse, coarse + STRIDES[pass - 1]};
  }

  /**
   * Links up to this many of the nodes that were added to a finished graph, and returns their
   * number.
   */
  static int extend(Graph graph, int most) {
    Graph.Links before = graph.links();
    int added = Math.min(graph.unlinked(), scaled(most, graph));
    int end = before.count() + added;
    if (added > 0) {
      graph.link(records -> {
        records.reserve(end);
        inRuns(
            graph,
            before.count(),
            end,
            end > STEP_NODES,
            (linker, from, to) -> {
              for (int node = from; node < to; node++) {
                linker.link(node, end, NO_NODES, before.entries());
              }
            });
        return new Graph.Links(records, end, entries(end));
      });
    }
    return added;
  }

  /** Fewer nodes if the options make each one expensive, so that a step stays short. */
  private static int scaled(int nodes, Graph graph) {
    return nodes
        / Math.ceilDiv(graph.options().degree() * graph.options().buildEffort(), USUAL_WORK);
  }

  private interface Run {
    void link(Linker linker, int from, int to);
  }

  private static void inRuns(Graph graph, int from, int to, boolean parallel, Run run) {
    Object[] locks = Stream.generate(Object::new).limit(LOCKS).toArray();
    AtomicInteger next = new AtomicInteger(from);
    int threads =
        parallel
            ? Math.min(Runtime.getRuntime().availableProcessors(), Math.ceilDiv(to - from, RUN))
            : 1;
    ParallelParts.forEach(
        threads,
        _ -> {
          Linker linker = new Linker(graph, graph.links().records(), locks);
          for (int start = next.getAndAdd(RUN); start < to; start = next.getAndAdd(RUN)) {
            run.link(linker, start, Math.min(to, start + RUN));
          }
        });
  }

  /** Nodes of the first pass that are spread over this many nodes. */
  static int[] entries(int nodes) {
    int coarse = Math.ceilDiv(nodes, STRIDES[0]);
    int[] spread = new int[Math.min(coarse, (int) Math.sqrt(nodes) / 4 + 1)];
    Arrays.setAll(spread, i -> (int) ((long) i * coarse / spread.length) * STRIDES[0]);
    return spread;
  }
}
