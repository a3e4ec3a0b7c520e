package io.phenixdb.storage.index.pgm.path;

import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.path.PathSearch.Mode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All paths to one target that a mode allows, best first, by Yen's algorithm (1971) in Lawler's
 * form (1972).
 *
 * <p>The paths are partitioned into branches. A branch holds the paths that extend a prefix by a
 * first step outside some set. Its best walk that avoids the prefix is a lower bound for it. The
 * branch with the lowest bound is split along that walk, as far as the mode allows the walk. With a
 * pattern or a minimum length the walk can repeat its own elements, and the number of branches can
 * be exponential: that problem is NP-hard.
 */
final class YenPaths implements PathIterator {
  /** After this many first steps were excluded, a prefix gets one branch for each other step. */
  private static final int MOST_EXCLUDED = 32;

  private static final int BYTES_A_STEP = 64;
  private static final int BYTES_A_BRANCH = 160;

  private final GraphTopology graph;
  private final @Nullable Reversal reversal;
  private final PathSearch search;
  private final int source;
  private final GraphPath path = new GraphPath();

  /** Among equal bounds, results come first, then solved branches, then the newest. */
  private final PriorityQueue<Branch> branches =
      new PriorityQueue<>(
          Comparator.comparingDouble(Branch::bound)
              .thenComparingInt(
                  branch -> branch.walk() == null ? 2 : Math.min(1, branch.walk().size()))
              .thenComparingLong(branch -> -branch.number()));

  private long branchCount;
  private long heldBytes;
  private double highestCost = Double.POSITIVE_INFINITY;

  /** A path that the mode allows. The first step holds only the source. */
  private record Prefix(@Nullable Prefix before, PathStep step, int hops, double cost) {
    List<PathStep> steps() {
      List<PathStep> steps = new ArrayList<>(hops);
      for (Prefix at = this; at.before instanceof Prefix previous; at = previous) {
        steps.add(at.step);
      }
      return steps.reversed();
    }
  }

  /**
   * A set of paths.
   *
   * @param walk its best continuation; null until it is solved, and empty if the prefix is a result
   */
  private record Branch(
      double bound,
      long number,
      Prefix prefix,
      Set<PathStep> excluded,
      @Nullable List<PathStep> walk) {
    long sizeBytes() {
      return BYTES_A_BRANCH + BYTES_A_STEP * (excluded.size() + (walk == null ? 0L : walk.size()));
    }
  }

  YenPaths(GraphTopology graph, PathSearch search, int source) {
    this.graph = graph;
    this.reversal = Reversal.of(graph, search, source);
    this.search = search.holding(() -> heldBytes);
    this.source = source;
    Prefix start = new Prefix(null, new PathStep(0, 0, source), 0, 0);
    addResult(start);
    add(0, start, Set.of(), null);
  }

  @Override
  public @Nullable GraphPath next() {
    while (branches.poll() instanceof Branch branch && branch.bound() <= highestCost) {
      heldBytes -= branch.sizeBytes();
      search.guard().check();
      search.guard().hold(graph.memoryBytes());
      if (!(branch.walk() instanceof List<PathStep> walk)) {
        solve(branch);
      } else if (!walk.isEmpty()) {
        split(branch, walk);
      } else {
        return result(branch.prefix());
      }
    }
    return null;
  }

  private GraphPath result(Prefix prefix) {
    if (search.selector() == PathSearch.Selector.ALL_SHORTEST) {
      highestCost = prefix.cost();
    }
    path.start(source);
    prefix.steps().forEach(step -> path.append(step.edgeTable(), step.edgeRow(), step.vertex()));
    return path;
  }

  private void solve(Branch branch) {
    Prefix prefix = branch.prefix();
    RemainingGraph.Continuation rest = continuation(prefix, branch.excluded());
    GraphPath walk =
        new BidirectionalSearch(
                new RemainingGraph(graph, true, rest),
                reversal == null
                    ? null
                    : reversal.over(new RemainingGraph(reversal.graph(), false, rest)),
                search.after(prefix.hops()),
                RemainingGraph.START)
            .bestWalk();
    if (walk != null) {
      add(prefix.cost() + search.cost(walk), prefix, branch.excluded(), PathStep.all(walk));
    }
  }

  private void split(Branch branch, List<PathStep> walk) {
    UsedElements used = used(branch.prefix());
    Prefix prefix = branch.prefix();
    int allowed = 0;
    while (allowed < walk.size() && used.add(walk.get(allowed))) {
      prefix = extended(prefix, walk.get(allowed++));
      addResult(prefix);
      add(
          branch.bound(),
          prefix,
          allowed < walk.size() ? Set.of(walk.get(allowed)) : Set.of(),
          null);
    }
    Set<PathStep> excluded = new HashSet<>(branch.excluded());
    excluded.add(walk.getFirst());
    if (allowed == walk.size() || excluded.size() < MOST_EXCLUDED) {
      add(branch.bound(), branch.prefix(), excluded, null);
    } else {
      addEachStep(branch, excluded);
    }
  }

  /** Avoids one search over all edges of a vertex for each of its edges. */
  private void addEachStep(Branch branch, Set<PathStep> excluded) {
    Expansion edges = new Expansion();
    new RemainingGraph(graph, true, continuation(branch.prefix(), excluded))
        .expand(new int[] {RemainingGraph.START}, 1, search.edges(), edges);
    for (int edge = 0; edge < edges.count(); edge++) {
      PathStep step =
          new PathStep(edges.edgeTables()[edge], edges.edgeRows()[edge], edges.neighbors()[edge]);
      Prefix prefix = extended(branch.prefix(), step);
      if (!Double.isNaN(prefix.cost())) {
        addResult(prefix);
        add(Math.max(branch.bound(), prefix.cost()), prefix, Set.of(), null);
      }
    }
  }

  private void addResult(Prefix prefix) {
    if (prefix.hops() >= search.minHops() && search.endsAt(prefix.step().vertex())) {
      add(prefix.cost(), prefix, Set.of(), List.of());
    }
  }

  private void add(
      double bound, Prefix prefix, Set<PathStep> excluded, @Nullable List<PathStep> walk) {
    if (walk == null && !canContinue(prefix)) {
      return;
    }
    PathTree.checkSize(branches.size(), search.maxPaths());
    Branch branch = new Branch(bound, branchCount++, prefix, excluded, walk);
    branches.add(branch);
    heldBytes += branch.sizeBytes();
  }

  private boolean canContinue(Prefix prefix) {
    return prefix.hops() < search.maxHops()
        && !(prefix.hops() > 0 && isDeadEnd(prefix.step().vertex()));
  }

  /** A path that repeats no vertex cannot pass through its own ends. */
  private boolean isDeadEnd(int vertex) {
    int base = graph.base(vertex);
    return (search.mode() == Mode.ACYCLIC || search.mode() == Mode.SIMPLE)
        && (base == search.target() || base == graph.base(source));
  }

  private RemainingGraph.Continuation continuation(Prefix prefix, Set<PathStep> excluded) {
    return new RemainingGraph.Continuation(
        prefix.step().vertex(), used(prefix), excluded, this::isDeadEnd);
  }

  private UsedElements used(Prefix prefix) {
    UsedElements used = new UsedElements(graph, search.mode(), source);
    prefix.steps().forEach(used::add);
    return used;
  }

  private Prefix extended(Prefix prefix, PathStep step) {
    double cost = search.cost(step.edgeTable(), step.edgeRow(), step.vertex());
    return new Prefix(prefix, step, prefix.hops() + 1, prefix.cost() + cost);
  }
}
