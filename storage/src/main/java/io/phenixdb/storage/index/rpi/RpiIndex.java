package io.phenixdb.storage.index.rpi;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.proximity.ColdCodes;
import io.phenixdb.storage.index.proximity.ProximityIndex;
import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.Distance;
import io.phenixdb.storage.index.vector.ExactVectorIndex;
import io.phenixdb.storage.index.vector.FreshSlots;
import io.phenixdb.storage.index.vector.IndexSpace;
import io.phenixdb.storage.index.vector.IndexUpkeep;
import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.RowSubset;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.SearchTarget;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The recursive polynomial index: a vector index that is updated row by row while searches run.
 *
 * <ol>
 *   <li>{@link #add} puts vectors into the store and on a fresh list, which every search ranks
 *       exactly. {@link #maintain}, or a writer that finds the list full, moves them into the tree.
 *   <li>A search ({@link WideningSearch}) takes the current {@link TreeState}, routes to as many
 *       leaves as the {@link Calibration} says, scans their codes and ranks the survivors exactly.
 *   <li>The tree is built in bulk when more is fresh than it holds. A large build proceeds in
 *       steps, between which searches, changes and {@link #save} can run, so an interrupted build
 *       resumes from its last save.
 *   <li>When it has doubled or needs retraining, {@link #maintain} builds a {@link Successor}
 *       without blocking others.
 *   <li>{@code maintain} also recalibrates after a tenth of the vectors has changed.
 *   <li>Where the {@link GraphPolicy} says so, {@code maintain} adds a proximity graph.
 *   <li>Rows that have become COLD get {@link ColdCodes}.
 * </ol>
 *
 * <p>{@link #save} writes a version of the tree, {@link #restore} puts rows where it had them.
 *
 * <p>Searches never block and see one version. {@link IndexUpkeep}'s lock guards the tree's editor,
 * {@code writeLock} (taken inside) the store, the fresh list and the swap of the state; {@link
 * #add} takes the latter alone unless the fresh list is full.
 */
public final class RpiIndex implements VectorIndex {
  /** Largest dimension that is partitioned; beyond, routing costs more than it saves. */
  static final int MAX_DIMENSION = 8192;

  private static final Logger LOGGER = LoggerFactory.getLogger(RpiIndex.class);

  private static final int MIN_FRESH_LIMIT = 1024;
  private static final int MAX_FRESH_LIMIT = 4096;

  /** Fresh vectors, in units of the limit, that a writer tolerates while the tree is busy. */
  private static final int BUSY_FACTOR = 8;

  /** Inserted vectors that are remembered for calibration. */
  private static final int RECENT_SLOTS = 2048;

  private static final int[] NO_SLOTS = {};

  private final Distance distance;
  private final TreeMethod method;
  private final VectorStore store;
  private final IndexUpkeep upkeep;
  private final ReentrantLock writeLock = new ReentrantLock();
  private final WideningSearch searching;
  private final FilteredTrees filtered = new FilteredTrees();
  private final ProximityIndex graph;
  private final ColdCodes coldCodes;

  private TreeEditor editor;

  /** The tree that is being made to replace the editor's. */
  private @Nullable Successor successor;

  /** Vectors that the tree was made for. */
  private long builtSize;

  /** Vectors inserted beyond those; negative while some of those are to come. */
  private long insertedSinceBuild;

  /** Whether the tree is to be refined once all vectors are added. */
  private boolean filling;

  /** Whether rows come that are arranged afterwards. */
  private boolean loading;

  /** Fresh vectors that {@link #maintain} takes up: writers need not make room for them. */
  private volatile int backlog;

  /** Whether {@link #retrain} has asked for a successor. */
  private volatile boolean retrainingDue;

  private final int[] recentSlots = new int[RECENT_SLOTS];

  /** Insertions since the last build or opening, of which the last ones are in recentSlots. */
  private long remembered;

  /** Whether a mapped page was damaged. Searches are exact until the index is rebuilt. */
  private volatile boolean damaged;

  /** Whether pages have left the heap since {@link #treeBytes} was counted. */
  private final AtomicBoolean remapped = new AtomicBoolean();

  /** Bytes of the tree in use. */
  private volatile long treeBytes;

  private volatile TreeState state;
  private volatile Calibration calibration = Calibration.assumed();

  private RpiIndex(int dimension, Distance distance, TreeMethod method, Accelerators accelerators) {
    this.distance = distance;
    this.method = method;
    this.store = new VectorStore(dimension, accelerators);
    this.upkeep = new IndexUpkeep(store, this::removeNow);
    this.coldCodes = new ColdCodes(store, method.graph().budget());
    this.searching = new WideningSearch(store, coldCodes);
    this.graph = new ProximityIndex(store, distance, method.graph());
    IndexSpace space = new IndexSpace(distance, dimension, 1);
    VectorCodec codec = new SignCodec(space.dimension(), new float[space.dimension()]);
    this.editor = new TreeEditor(store, space, codec, method.shape(0));
    this.state = new TreeState(editor.root(), 1, space, codec, FreshSlots.none());
  }

  /**
   * An empty index: this one where space can be partitioned for the distance, the exact scan for
   * others and beyond 8,192 dimensions.
   */
  public static VectorIndex create(
      int dimension, Distance distance, RpiOptions options, Accelerators accelerators) {
    return create(dimension, distance, options.method(), accelerators);
  }

  static VectorIndex create(
      int dimension, Distance distance, TreeMethod method, Accelerators accelerators) {
    return serves(dimension, distance)
        ? new RpiIndex(dimension, distance, method, accelerators)
        : new ExactVectorIndex(dimension, distance, accelerators);
  }

  /** Whether a tree can partition such vectors. */
  public static boolean serves(int dimension, Distance distance) {
    return IndexSpace.serves(distance) && dimension <= MAX_DIMENSION;
  }

  @Override
  public VectorStore store() {
    return store;
  }

  @Override
  public Distance distance() {
    return distance;
  }

  @Override
  public long size() {
    return upkeep.size();
  }

  @Override
  public long memoryBytes() {
    long tree = treeBytes + state.fresh().memoryBytes() + filtered.memoryBytes();
    return store.memoryBytes() + tree + graph.memoryBytes() + coldCodes.memoryBytes();
  }

  @Override
  public VectorIndexStatus status(int accuracyPercent) {
    long size = size();
    if (accuracyPercent >= 100 || size <= EXACT_UP_TO) {
      return VectorIndexStatus.exact(size);
    }
    return graphPolicy().status(accuracyPercent, MAX_FRESH_LIMIT);
  }

  private GraphPolicy graphPolicy() {
    return new GraphPolicy(graph, coldCodes, state, calibration, size());
  }

  @Override
  public void add(long[] rowIds, float[] values, int count) {
    writeLock.lock();
    try {
      int[] slots = new int[count];
      for (int i = 0; i < count; i++) {
        slots[i] = store.add(rowIds[i], values, i * store.dimension());
      }

      state = state.with(state.fresh().with(slots));
      graph.added(rowIds, values, count);
    } finally {
      writeLock.unlock();
    }
    if (!loading) {
      makeRoom();
    }
  }

  @Override
  public void load(Runnable rows) {
    upkeep.lock();
    loading = true;
    try {
      rows.run();
    } finally {
      loading = false;
      int waiting = state.fresh().count();
      // A small tree is built now, but an opening does not wait for inserts into a restored one.
      backlog = waiting <= (builtSize == 0 ? BuildSteps.AT_ONCE : MIN_FRESH_LIMIT) ? 0 : waiting;
      upkeep.unlock();
      makeRoom();
    }
  }

  /** Drains the fresh list when it is full: at once, or not before it overflows when busy. */
  private void makeRoom() {
    long inTree = store.size() - state.fresh().live();
    long limit = Math.max(MIN_FRESH_LIMIT, Math.min(MAX_FRESH_LIMIT, inTree / 64));
    int fresh = state.fresh().count() - backlog;
    if (fresh <= limit) {
      return;
    }
    if (fresh > Math.max(limit * BUSY_FACTOR, backlog)) {
      upkeep.lock();
    } else if (backlog > 0 || !upkeep.tryLock()) {
      return;
    }
    try {
      drainFresh();
    } catch (DatabaseException e) {
      LOGGER.debug("new vectors are left to the background: {}", e.getMessage());
    } finally {
      upkeep.unlock();
    }
  }

  /** Moves the oldest fresh vectors into the tree, or rebuilds it when it holds few. */
  private void drainFresh() {
    FreshSlots fresh = state.fresh();
    if (fresh.count() == 0) {
      return;
    }
    boolean outgrown = isOutgrown();
    if (2L * fresh.live() >= store.size() && (outgrown || store.size() >= 2 * builtSize)) {
      build(fresh);
      return;
    }
    if (outgrown) {
      return; // They wait for a successor.
    }
    int drained = Math.min(fresh.count(), BuildSteps.AT_ONCE);
    int[] slots = fresh.liveAmongFirst(drained, store);
    editor.insert(slots, 0, slots.length);
    if (successor != null) {
      successor.insert(slots);
    }
    insertedSinceBuild += slots.length;
    if (insertedSinceBuild > 0) {
      for (int slot : slots) {
        recentSlots[(int) (remembered++ % RECENT_SLOTS)] = slot;
      }
    }
    upkeep.changed(slots.length);
    publish(drained, NO_SLOTS);
  }

  /** Whether there is a vector that is too long for the tree's space. */
  private boolean isOutgrown() {
    return distance == Distance.DOT
        && store.largestSquaredNorm() > state.space().squaredNormBound();
  }

  /**
   * Makes the editor's tree the current one.
   *
   * @param drained fresh vectors to take off the list's front
   * @param waiting vectors that the tree lacks
   */
  private void publish(int drained, int[] waiting) {
    writeLock.lock();
    try {
      FreshSlots rest = state.fresh().withoutFirst(drained, store).behind(waiting);
      state =
          new TreeState(editor.root(), editor.leafCount(), editor.space(), editor.codec(), rest);
      backlog = Math.max(0, backlog - drained) + waiting.length;
      treeBytes = editor.memoryBytes();
    } finally {
      writeLock.unlock();
    }
  }

  /**
   * Rebuilds the tree over its vectors and the fresh ones. If there are many, it takes a part, and
   * the others become fresh again.
   */
  private void build(FreshSlots fresh) {
    int[] live = fresh.liveAmongFirst(fresh.count(), store);
    int[] slots =
        IntStream.concat(Arrays.stream(editor.slots()), Arrays.stream(live)).sorted().toArray();
    BuildSteps steps = new BuildSteps(store, nextSpace(), method, slots);
    int[] waiting = steps.others();
    editor = steps.first();
    builtSize = slots.length;
    insertedSinceBuild = -waiting.length;
    filling = waiting.length > 0;
    remembered = 0;
    publish(fresh.count(), waiting);
    searching.clear();
    upkeep.rebuilt(slots.length - waiting.length);
  }

  /** The space for a new tree: all vectors fit, and longer ones too if such were seen before. */
  private IndexSpace nextSpace() {
    float largest = store.largestSquaredNorm();
    float before = state.space().squaredNormBound();
    float bound = builtSize == 0 ? largest : largest > before ? largest * 1.5f : before;
    return new IndexSpace(distance, store.dimension(), bound);
  }

  /** What to measure now. */
  private Calibrator calibrator() {
    int[] recent =
        remembered * 50 < store.size()
            ? new int[0]
            : Arrays.copyOf(recentSlots, (int) Math.min(remembered, RECENT_SLOTS));
    return new Calibrator(store, coldCodes, state, recent);
  }

  /** While the tree is busy the removal is noted, and made up for when its lock is taken. */
  @Override
  public void remove(long rowId) {
    upkeep.remove(rowId);
  }

  private void removeNow(long rowId, int slot) {
    graph.removed(rowId);
    coldCodes.removed(rowId);
    boolean inTree = editor.holds(slot);
    if (inTree) {
      editor.remove(slot);
      upkeep.changed(1);
      publish(0, NO_SLOTS);
    }
    writeLock.lock();
    try {
      if (inTree && successor != null) {
        successor.remove(slot);
        store.retire(rowId, slot);
      } else if (inTree) {
        store.remove(rowId, slot);
      } else {
        state = state.with(state.fresh().retire(rowId, slot, store));
      }
    } finally {
      writeLock.unlock();
    }
  }

  @Override
  public void maintain() {
    Runnable aside = locked(this::arrangeNext);
    if (aside != null) {
      aside.run();
    }
    Calibrator due = locked(this::dueCalibrator);
    if (due != null) {
      // It searches a version of the tree, as others do: nobody waits for it.
      long before = upkeep.allChanges() + state.fresh().count();
      calibration = due.measure();
      upkeep.measured(store.size(), upkeep.allChanges() + state.fresh().count() - before);
    }
    graphPolicy().maintain(MAX_FRESH_LIMIT);
  }

  private <T> @Nullable T locked(Supplier<@Nullable T> step) {
    upkeep.lock();
    try {
      return step.get();
    } finally {
      upkeep.unlock();
    }
  }

  /** Does a bounded part of what is due; returns what takes long and is done without the lock. */
  private @Nullable Runnable arrangeNext() {
    if (remapped.getAndSet(false)) {
      editor.recountBytes();
      treeBytes = editor.memoryBytes();
    }
    if (store.size() <= EXACT_UP_TO || successor != null) {
      return null;
    }
    drainFresh();
    if (isComplete() && editor.hasUnderfull()) {
      editor.mergeUnderfull();
      publish(0, NO_SLOTS);
    }
    if (allAreFresh()) {
      return null; // There is nothing to make a tree of.
    }
    if (isComplete() && filling) {
      return refining();
    }
    boolean due =
        insertedSinceBuild >= builtSize
            || isOutgrown()
            || damaged
            || (retrainingDue && isComplete());
    return due ? rebuilding() : null;
  }

  /** The lock waits for an insertion, whose rows are in the store before they count as fresh. */
  private boolean allAreFresh() {
    writeLock.lock();
    try {
      return state.fresh().live() == store.size();
    } finally {
      writeLock.unlock();
    }
  }

  private boolean isComplete() {
    return state.fresh().count() <= MAX_FRESH_LIMIT;
  }

  private Runnable refining() {
    TreeEditor filled = editor;
    Node version = filled.root();
    return succeeding(
        () -> filled.refined(version),
        () -> {
          filling = false;
          insertedSinceBuild = Math.max(0, insertedSinceBuild); // Some may have gone before.
        });
  }

  @Override
  public long addedSinceTraining() {
    upkeep.lock();
    try {
      return builtSize == 0 ? 0 : Math.max(0, insertedSinceBuild + state.fresh().live());
    } finally {
      upkeep.unlock();
    }
  }

  @Override
  public void retrain() {
    retrainingDue = true;
    graph.remeasure();
  }

  private Runnable rebuilding() {
    retrainingDue = false;
    boolean repairing = damaged;
    if (repairing) {
      graph.drop();
      coldCodes.drop();
    }
    int[] slots = editor.slots();
    long insertedBefore = insertedSinceBuild;
    return succeeding(
        new BuildSteps(store, nextSpace(), method, slots)::all,
        () -> {
          builtSize = slots.length;
          insertedSinceBuild -= insertedBefore;
          remembered = 0;
          filling = false;
          searching.clear();
          upkeep.rebuilt(slots.length);
          filtered.clear();
          if (repairing) {
            damaged = false;
          }
        });
  }

  /**
   * Begins a successor of the tree as it is now, and returns the rest of the work.
   *
   * @param done runs under the lock when it has taken over
   */
  private Runnable succeeding(Supplier<TreeEditor> making, Runnable done) {
    TreeEditor replaced = editor;
    Successor next = new Successor(making);
    Consumer<TreeEditor> takeOver =
        made -> {
          editor = made;
          publish(0, NO_SLOTS);
          done.run();
        };
    Runnable rest =
        () -> {
          try {
            next.make(upkeep, () -> editor.equals(replaced), takeOver);
          } finally {
            end(next);
          }
        };
    successor = next;
    return rest;
  }

  /** Frees the slots that were kept for a successor. */
  private void end(Successor ended) {
    upkeep.lock();
    writeLock.lock();
    try {
      successor = null;
      ended.removed().forEach(store::free);
    } finally {
      writeLock.unlock();
      upkeep.unlock();
    }
  }

  private @Nullable Calibrator dueCalibrator() {
    boolean settled = store.size() > EXACT_UP_TO && isComplete() && !filling;
    return settled && upkeep.takeMeasurementDue(store.size()) ? calibrator() : null;
  }

  @Override
  public VectorMatches nearest(float[] query, int k, SearchTarget target, RowFilter filter) {
    Ranking ranking = ranking(query);
    VectorMatches found =
        needsAll(ranking, k, target.accuracyPercent()) || damaged
            ? null
            : search(SearchGoal.of(ranking, filter, new NearestRows(k)), target);
    return found == null || damaged ? store.nearest(ranking, k, filter) : found;
  }

  private @Nullable VectorMatches search(SearchGoal goal, SearchTarget target) {
    VectorMatches found = graphPolicy().nearest(goal, target);
    if (found != null
        || (goal.filter() instanceof RowSubset subset && subset.size() <= RowSubset.FEW)) {
      return found;
    }
    return searching.nearest(
        filtered.of(state, goal.filter(), store.size()), calibration, goal, target);
  }

  @Override
  public @Nullable VectorMatches nearestAsking(
      float[] query, int k, SearchTarget target, RowFilter filter, BatchFilter asked) {
    SearchGoal goal = SearchGoal.asking(ranking(query), filter, asked, k, store.size());
    if (needsAll(goal.ranking(), k, target.accuracyPercent())
        || k / asked.share() > goal.mostAsked()
        || damaged) {
      return null;
    }
    VectorMatches found =
        graph.walks(target.accuracyPercent(), target.rows(k) / asked.share())
            ? graph.nearest(goal, target, _ -> 0)
            : searching.nearest(state, calibration, goal, target);
    return damaged ? null : found;
  }

  @Override
  public long structureChanges() {
    return upkeep.allChanges() + graph.changes() + coldCodes.changes();
  }

  @Override
  public void save(StructureWriter out) throws IOException {
    upkeep.lock();
    TreeState saved = state;
    long built = builtSize;
    long inserted = insertedSinceBuild;
    upkeep.unlock();
    if (damaged) {
      throw new IOException("it is being rebuilt");
    }
    out.observePages(() -> remapped.set(true), () -> damaged = true);
    SavedTree.write(out, saved, calibration, built, inserted);
    graph.save(out);
    coldCodes.save(out);
  }

  @Override
  public void restore(StructureReader in, Runnable rows) {
    restoreVersion2(in, rows);
    coldCodes.restore(in, distance);
  }

  @Override
  public void restoreVersion2(StructureReader in, Runnable rows) {
    in.mapPages(() -> damaged = true);
    load(() -> {
      rows.run();
      arrange(SavedTree.read(in, store, distance, method, null));
      graph.restore(in);
    });
  }

  @Override
  public void importTree(StructureReader in, RowFilter standing) {
    load(() -> arrange(SavedTree.read(in, store, distance, method, standing)));
  }

  @Override
  public void importGraph(StructureReader in) {
    graph.importHnsw(in);
  }

  /** Takes over a tree; what is not in it is fresh. */
  private void arrange(SavedTree saved) {
    Node root = saved.root();
    if (root == null) {
      state = state.with(FreshSlots.none().with(store.rowIds().mapToInt(store::find).toArray()));
      return;
    }
    if (Double.isNaN(saved.calibration().recall(99))) {
      upkeep.rebuilt(1); // It was saved before it was measured.
    } else {
      upkeep.changed(1); // There is a structure now.
    }
    editor =
        new TreeEditor(store, saved.space(), saved.codec(), method.shape(saved.builtSize()), root);
    builtSize = saved.builtSize();
    insertedSinceBuild = saved.insertedSinceBuild();
    calibration = saved.calibration();
    int[] unplaced =
        IntStream.range(0, store.end())
            .filter(slot -> !editor.holds(slot) && store.rowId(slot) != VectorStore.EMPTY)
            .toArray();
    treeBytes = editor.memoryBytes();
    filling = unplaced.length > MAX_FRESH_LIMIT;
    FreshSlots fresh = FreshSlots.none().with(unplaced);
    state = new TreeState(editor.root(), editor.leafCount(), saved.space(), saved.codec(), fresh);
  }

  /** The version that a search would see now; for checks. */
  TreeState state() {
    return state;
  }

  /** What knows the leaf of each vector; for checks. */
  TreeEditor editor() {
    return editor;
  }

  @Override
  public void close() {
    store.accelerator().close();
    graph.drop();
    coldCodes.drop();
    filtered.clear();
    searching.clear();
  }
}
