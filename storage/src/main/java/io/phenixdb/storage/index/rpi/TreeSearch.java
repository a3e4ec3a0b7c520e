package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.index.proximity.ColdCodes;
import io.phenixdb.storage.index.rpi.ColdCandidates.Candidate;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.FreshSlots;
import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.RowRanker;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.TableVectors;
import io.phenixdb.storage.index.vector.VectorStore;
import io.phenixdb.storage.kernel.VectorKernels;
import org.jspecify.annotations.Nullable;

/**
 * One search of a version of the tree. It routes to the leaves and scans their codes, nearest
 * centroid first. Candidates that an optimistic estimate does not rule out pass the batch filter,
 * if there is one, and are ranked exactly in batches, or as {@link ColdCandidates}. Reused between
 * searches; confined to one thread.
 */
final class TreeSearch {
  private static final int BLOCK = VectorKernels.BLOCK;

  /** Candidates for each row that is ranked for a first bound. */
  private static final int SEED_CHOICE = 2;

  /** Filters that accept less are asked before, others after it is known which rows look near. */
  private static final double MOST_ACCEPTED = 0.7;

  /**
   * Leaves that are scanned for each one up to the last that was of use: a search whose answer
   * still changes late continues.
   */
  private static final int PATIENCE = 2;

  /** The same under a filter, which may leave rows far from the query alone. */
  private static final int PATIENCE_UNDER_FILTER = 5;

  /** Codes cost little beside COLD blocks, so more leaves make up for the blocks left unread. */
  private static final int COLD_LEAVES = 2;

  /** Rows about which a batch filter is asked, for each row that is wanted and accepted. */
  private static final int ASKED_FOR_EACH = 3;

  /** Rows about which a batch filter is asked together. */
  private static final int ASKED_TOGETHER = 256;

  /** How a pass ended. */
  enum Outcome {
    /** All leaves that were needed have been scanned. */
    ENOUGH,
    /** Routing found fewer leaves than were needed. */
    TOO_NARROW,
    /** The filter would have to be asked about too many rows. */
    TOO_MANY_ASKED
  }

  private final VectorStore store;
  private final ColdCodes coldCodes;
  private final LeafRouting routing;
  private final float[] image;
  private final CodeQuery query;

  /** The query as the codes of inner nodes are read with it. */
  private final CodeQuery routingQuery;

  private final IndexSpace space;

  private final float[] estimates = new float[BLOCK];

  /** Which vectors of each block of a leaf look near enough. */
  private long[] near = new long[8];

  private final Seeds seeds = new Seeds();
  private final PendingRows pending = new PendingRows();
  private final RowRanker ranker;
  private int rankedTogether;

  /** Null if no row is COLD, or if a batch filter has to be asked about each candidate. */
  private @Nullable ColdCandidates cold;

  /** Leaves up to the last one that had a row among the nearest so far. */
  private int useful;

  private long scanned;
  private long ranked;
  private long accepted;
  private long rejected;

  /** For the versions of a tree that have the space and the codec of one. */
  TreeSearch(VectorStore store, ColdCodes coldCodes, TreeState state) {
    VectorCodec codec = state.codec();
    this.store = store;
    this.coldCodes = coldCodes;
    this.space = state.space();
    this.routing = new LeafRouting(space.dimension());
    this.ranker = new RowRanker(store);
    this.image = new float[space.dimension()];
    this.query = new CodeQuery(codec);
    this.routingQuery = codec.routing() == codec ? query : new CodeQuery(codec.routing());
  }

  /** Whether this object can search the state. */
  boolean fits(TreeState state) {
    return state.codec() == query.codec();
  }

  /** Codes scanned since {@link #start}. */
  long scanned() {
    return scanned;
  }

  /** Vectors ranked exactly since {@link #start}. */
  long ranked() {
    return ranked;
  }

  /** Fraction of the candidates met that the filter accepted; 1 when none was met. */
  private double acceptance() {
    return accepted + rejected == 0 ? 1 : (accepted + 0.5) / (accepted + rejected + 0.5);
  }

  /** Prepares for a query. */
  void start(Ranking ranking) {
    rankedTogether = ranker.batchSize();
    scanned = 0;
    ranked = 0;
    accepted = 0;
    rejected = 0;
    space.projectQuery(ranking, image);
    query.prepare(image);
    if (routingQuery != query) {
      routingQuery.prepare(image);
    }
  }

  /**
   * Searches fresh vectors and the tree.
   *
   * @param effort leaves to scan at first, and how wide to look for them
   * @param need leaves to scan, once it is known how many rows are accepted
   */
  Outcome search(TreeState state, SearchGoal goal, SearchEffort effort, LeafNeed need) {
    pending.clear();
    seeds.clear();
    useful = 0;
    cold =
        goal.asked() == null && store.vectors().access() == TableVectors.Access.BLOCKS
            ? new ColdCandidates(
                goal.nearest().limit(), effort.slack(), coldCodes.estimates(goal.ranking(), space))
            : null;
    if (goal.asked() == null) {
      offerFresh(state.fresh(), goal);
    }
    int leaves = routing.collect(state.root(), image, routingQuery, effort);
    if (!goal.nearest().complete()) {
      seed(leaves, goal);
    }
    if (goal.asked() != null) { // There is a bound now: few have to be asked about.
      offerFresh(state.fresh(), goal);
    }
    Outcome outcome = scan(leaves, goal, effort, need);
    routing.clear();
    cold = null;
    return outcome;
  }

  private void offerFresh(FreshSlots fresh, SearchGoal goal) {
    scanned += fresh.count();
    ranked += fresh.count();
    for (int i = fresh.from(); i < fresh.to(); i++) {
      int slot = fresh.slots()[i];
      if (goal.asked() == null) {
        store.offer(slot, goal.ranking(), goal.filter(), goal.nearest());
      } else if (!(store.rank(goal.ranking(), store.rowId(slot)) > goal.nearest().bound())) {
        long rowId = store.rowId(slot);
        if (rowId != VectorStore.EMPTY && goal.filter().accepts(rowId)) {
          pending.add(rowId, slot, 0);
        }
      }
    }
  }

  /**
   * Ranks the vectors of the first leaves that look nearest, until enough are found for a bound:
   * without one everything would be ranked.
   */
  private void seed(int leaves, SearchGoal goal) {
    NearestRows nearest = goal.nearest();
    RowFilter filter = goal.filter();
    boolean batches = goal.asked() != null;
    boolean askFirst = !batches && filter.share() < MOST_ACCEPTED;
    long wanted = nearest.limit() + nearest.limit() / 2;
    if (batches) {
      wanted = (long) Math.ceil(wanted / goal.share());
    }
    int places = Math.min(leaves, Seeds.MAX_LEAVES);
    while (seeds.leaves() < places && seeds.count() < wanted * SEED_CHOICE) {
      collectSeeds(seeds.leaves(), askFirst ? filter : RowFilter.ALL);
    }
    seeds.choose(wanted);
    for (int i = 0; i < seeds.count(); i++) {
      int place = seeds.place(i);
      int position = seeds.position(i);
      if (batches) {
        offer(routing.leaf(place), position, place, goal);
        continue;
      }
      useful = i < nearest.limit() ? Math.max(useful, place + 1) : useful;
      if (askFirst || accepts(routing.leaf(place), position, filter)) {
        enqueue(routing.leaf(place), position, place, -1);
      }
    }
    settle(goal);
  }

  private void collectSeeds(int place, RowFilter filter) {
    Leaf leaf = routing.leaf(place);
    seeds.addLeaf(leaf);
    float base = routing.squaredDistance(place);
    for (int start = 0, block = 0; start < leaf.count(); start += BLOCK, block++) {
      query.scan(leaf, block, 0, Float.NaN, estimates);
      int count = Math.min(BLOCK, leaf.count() - start);
      for (int i = 0; i < count; i++) {
        if (accepts(leaf, start + i, filter)) {
          seeds.add(start + i, base + estimates[i]);
        }
      }
    }
  }

  /**
   * Scans leaves, nearest first: as many as are needed, and further ones while rows are missing or
   * while leaves were of use lately.
   *
   * @param known leaves whose distances are known
   */
  private Outcome scan(int known, SearchGoal goal, SearchEffort effort, LeafNeed need) {
    int patience = goal.share() < MOST_ACCEPTED ? PATIENCE_UNDER_FILTER : PATIENCE;
    int leaves = known;
    int needed = effort.leaves();
    for (int place = 0; ; place++) {
      if (place >= needed) {
        settle(goal);
        if (place == needed) {
          needed = Math.max(needed, need.leaves(acceptance()));
        }
        int least = metCold() ? COLD_LEAVES * needed : 0;
        if (place >= Math.max(needed, least) && place >= patience * useful) {
          settleCold(goal);
          if (place >= patience * useful && goal.nearest().complete()) {
            return Outcome.ENOUGH;
          }
        }
      }
      if (asksTooMuch(goal)) {
        return Outcome.TOO_MANY_ASKED;
      }
      if (place == leaves) {
        leaves = routing.more(image);
        if (place == leaves) {
          settle(goal);
          settleCold(goal);
          return place >= needed ? Outcome.ENOUGH : Outcome.TOO_NARROW;
        }
      }
      scan(place, effort.slack() + (metCold() ? ColdCandidates.EXTRA_SLACK : 0), goal);
    }
  }

  /** Whether it would have been better to put the filter to all rows. */
  private boolean asksTooMuch(SearchGoal goal) {
    return goal.asked() != null
        && Math.max(accepted + rejected, ASKED_FOR_EACH * goal.nearest().limit() / acceptance())
            > goal.mostAsked();
  }

  private void scan(int place, float slack, SearchGoal goal) {
    Leaf leaf = routing.leaf(place);
    float centroidDistance = routing.squaredDistance(place);
    int count = leaf.count();
    float lift = slack * (float) Math.sqrt(centroidDistance) * leaf.relativeError();
    float bound = cold == null ? bound(goal) : Math.min(bound(goal), (float) cold.guessedBound());
    float threshold = bound - centroidDistance;
    int blocks = (count + BLOCK - 1) / BLOCK;
    if (near.length < blocks) {
      near = new long[2 * blocks];
    }
    if (isAmongRejected(goal) && !acceptsAny(leaf, goal.filter())) {
      rejected += count;
      return;
    }
    scanned += count;
    // First all codes, without a branch that depends on them: so reads of several blocks overlap.
    for (int block = 0; block < blocks; block++) {
      near[block] = query.scan(leaf, block, lift, threshold, estimates);
    }
    for (int block = 0; block < blocks; block++) {
      long candidates = near[block] & ~seeds.chosen(place, block);
      for (long rest = candidates; rest != 0; rest &= rest - 1) {
        int position = block * BLOCK + Long.numberOfTrailingZeros(rest);
        if (position >= count) {
          break;
        }
        offer(leaf, position, place, goal);
      }
    }
    if (pending.count() >= (goal.asked() == null ? rankedTogether : ASKED_TOGETHER)) {
      settle(goal);
    }
  }

  /** Whether rows near the query pass far less often than others: whole leaves may have none. */
  private boolean isAmongRejected(SearchGoal goal) {
    return goal.asked() == null && goal.share() < MOST_ACCEPTED && 2 * acceptance() < goal.share();
  }

  private static boolean acceptsAny(Leaf leaf, RowFilter filter) {
    long[] rowIds = leaf.rowIds();
    for (int i = 0; i < leaf.count(); i++) {
      if (filter.accepts(rowIds[i])) {
        return true;
      }
    }
    return false;
  }

  private boolean accepts(Leaf leaf, int position, RowFilter filter) {
    if (filter == RowFilter.ALL) {
      return true;
    }
    boolean accepts = filter.accepts(leaf.rowIds()[position]);
    accepted += accepts ? 1 : 0;
    rejected += accepts ? 0 : 1;
    return accepts;
  }

  /** Lets a vector wait to be ranked, unless its row is known not to count. */
  private void offer(Leaf leaf, int position, int place, SearchGoal goal) {
    boolean counts =
        goal.asked() == null
            ? accepts(leaf, position, goal.filter())
            : goal.filter().accepts(leaf.rowIds()[position]);
    if (counts) {
      enqueue(leaf, position, place, place);
    }
  }

  /**
   * Adds a vector to those that wait.
   *
   * @param counted the place that was of use if its row is among the nearest
   */
  private void enqueue(Leaf leaf, int position, int place, int counted) {
    long rowId = leaf.rowIds()[position];
    if (cold == null || !(store.vectors().coldBlock(rowId) instanceof Object block)) {
      pending.add(leaf, position, counted);
      return;
    }
    float centroidDistance = routing.squaredDistance(place);
    query.scan(leaf, position / BLOCK, 0, Float.NaN, estimates);
    float estimate = centroidDistance + estimates[position % BLOCK];
    float error =
        Math.abs(leaf.slopes()[position])
            * (float) Math.sqrt(centroidDistance)
            * leaf.relativeError();
    if (cold.add(block, new Candidate(rowId, leaf.slots()[position], counted, estimate, error))) {
      useful = Math.max(useful, counted + 1);
    }
  }

  private boolean metCold() {
    return cold != null && !cold.isEmpty();
  }

  /** The squared distance of the k-th row so far. */
  private float bound(SearchGoal goal) {
    return goal.nearest().complete()
        ? space.squaredDistance(goal.nearest().bound(), goal.ranking())
        : Float.POSITIVE_INFINITY;
  }

  private void settleCold(SearchGoal goal) {
    while (cold != null && cold.takeRound(bound(goal), pending)) {
      cold.found(settle(goal));
    }
  }

  /**
   * Ranks the rows that wait, if there is a filter to ask after having asked it.
   *
   * @return how many of them are among the nearest so far
   */
  private int settle(SearchGoal goal) {
    int count = pending.count();
    if (count == 0) {
      return 0;
    }
    BatchFilter asked = goal.asked();
    if (asked != null) {
      int kept = pending.keepAccepted(asked);
      accepted += kept;
      rejected += count - kept;
      count = kept;
    }
    double[] ranks = ranker.rank(goal.ranking(), pending.rowIds(), count);
    for (int i = 0; i < count; i++) {
      rank(pending.rowId(i), pending.slot(i), pending.place(i), ranks[i], goal);
    }
    pending.clear();
    int near = 0;
    for (int i = 0; cold != null && i < count; i++) {
      near += ranks[i] <= goal.nearest().bound() ? 1 : 0;
    }
    return near;
  }

  private void rank(long rowId, int slot, int place, double rank, SearchGoal goal) {
    NearestRows nearest = goal.nearest();
    ranked++;
    double bound = nearest.bound();
    boolean worse = rank > bound; // A NaN is not: it may be all there is.
    if (!worse && store.holds(slot, rowId)) {
      nearest.offer(rank, rowId);
      useful = rank < bound ? Math.max(useful, place + 1) : useful;
    }
  }
}
