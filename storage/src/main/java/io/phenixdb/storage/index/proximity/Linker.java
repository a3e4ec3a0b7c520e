package io.phenixdb.storage.index.proximity;

import java.util.Arrays;

/**
 * Links nodes into a graph. Each thread of a build has its own; they lock the node whose links they
 * change.
 */
final class Linker {
  /** A candidate is pruned if a chosen link is nearer to it by this factor of squared distance. */
  private static final float ALPHA = 1.1f;

  private final Records links;
  private final Object[] locks;
  private final Estimator estimator;
  private final BeamSearch search;
  private final int width;
  private final int degree;
  private final int[] members;

  /** Ascending {@link NodeKey}s of places in {@link #members}. */
  private final long[] candidates;

  /** Places in {@link #members}. Pruning leaves a quarter of the links free for backlinks. */
  private final int[] chosen;

  private final int[] list;

  Linker(Graph graph, Records links, Object[] locks) {
    this.links = links;
    this.locks = locks;
    this.estimator = graph.newEstimator();
    this.search = new BeamSearch(estimator, links);
    this.width = graph.options().buildEffort();
    this.degree = links.stride();
    this.members = new int[Math.max(width, degree + 2)];
    this.candidates = new long[members.length];
    this.chosen = new int[degree - degree / 4];
    this.list = new int[degree];
  }

  /**
   * Links a node with its nearest ones among the first {@code nodeCount}.
   *
   * @param nearby linked nodes from which the walk starts
   * @param entries where it continues if those lead to too few
   */
  void link(int node, int nodeCount, int[] nearby, int[] entries) {
    if (!estimator.aim(node)) {
      return;
    }
    search.begin(nodeCount, nodeCount);
    search.avoid(node);
    Beam beam = search.beam();
    walk(nearby);
    if (beam.size() < width) {
      walk(entries);
    }
    for (int i = 0; i < beam.size(); i++) {
      members[i] = beam.node(i);
      candidates[i] = NodeKey.of(beam.estimate(i), i);
    }
    estimator.hold(members, beam.size());
    int count;
    synchronized (locks[node % locks.length]) {
      count = choose(node, beam.size());
    }
    for (int link : Arrays.copyOf(list, count)) {
      synchronized (locks[(link - 1) % locks.length]) {
        linkBack(link - 1, node);
      }
    }
  }

  private void walk(int[] starts) {
    for (int start : starts) {
      search.enter(start);
    }
    search.advance(width, 1);
  }

  private void linkBack(int node, int added) {
    links.read(node, list, 0);
    for (int i = 0; i < degree; i++) {
      if (list[i] == 0 || list[i] == added + 1) {
        list[i] = added + 1;
        links.write(node, list, i, i + 1);
        return;
      }
      members[i] = list[i] - 1;
    }
    members[degree] = added;
    members[degree + 1] = node;
    estimator.hold(members, degree + 2);
    for (int i = 0; i <= degree; i++) {
      candidates[i] = NodeKey.of(estimator.between(degree + 1, i), i);
    }
    Arrays.sort(candidates, 0, degree + 1);
    choose(node, degree + 1);
  }

  /** Makes the candidates that lead in different directions the links of a node. */
  private int choose(int node, int candidateCount) {
    int count = 0;
    for (int i = 0; i < candidateCount && count < chosen.length; i++) {
      int candidate = NodeKey.node(candidates[i]);
      float distance = NodeKey.estimate(candidates[i]);
      // Duplicates of the node would prune each other, so they get up to half of the links.
      boolean apart = distance > 0 || 2 * count < chosen.length;
      for (int j = 0; j < count && apart && distance > 0; j++) {
        apart = ALPHA * estimator.between(chosen[j], candidate) > distance;
      }
      if (apart) {
        chosen[count++] = candidate;
      }
    }
    for (int i = 0; i < degree; i++) {
      list[i] = i < count ? members[chosen[i]] + 1 : 0;
    }
    links.write(node, list, 0, degree);
    return count;
  }
}
