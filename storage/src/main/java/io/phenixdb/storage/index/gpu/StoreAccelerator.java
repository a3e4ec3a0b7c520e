package io.phenixdb.storage.index.gpu;

import io.phenixdb.storage.index.vector.Accelerator;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RoutingWork;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides which work on one store pays on the card, and gives it to the card. Thread-safe. */
final class StoreAccelerator implements Accelerator {
  /** Scans by the processor before a store is copied, which costs about as much as they did. */
  private static final int SCANS_BEFORE_COPY = 2;

  /** The card pays while the processor is left with at most one tile in this many. */
  private static final int LEFT_TO_PROCESSOR = 4;

  /** Routings in a row that took longer on the card, after which it gets no more. */
  private static final int SLOW_ROUTINGS = 3;

  private final Gpu gpu;
  private final GpuLimits limits;
  private final LongSupplier nanos;
  private final VectorStore store;
  private final StoreCopy copy;
  private final AtomicLong scans = new AtomicLong();
  private final AtomicLong searches = new AtomicLong();
  private final AtomicLong routed = new AtomicLong();

  /** Written under the lock of the {@link Gpu}. */
  private volatile int slowRoutings;

  private volatile boolean closed;

  StoreAccelerator(Gpu gpu, GpuLimits limits, LongSupplier nanos, VectorStore store) {
    this.gpu = gpu;
    this.limits = limits;
    this.nanos = nanos;
    this.store = store;
    this.copy = new StoreCopy(store);
  }

  @Override
  public void written(int slot) {
    copy.written(slot);
  }

  @Override
  public @Nullable VectorMatches nearest(Ranking ranking, int k, RowFilter filter) {
    boolean few = TileScan.tilesFor(k, filter) * Tiles.WIDTH * LEFT_TO_PROCESSOR <= store.size();
    TileScan scan = k > 0 && few ? scan(ranking, filter) : null;
    return scan == null ? null : scan.nearest(k);
  }

  @Override
  public @Nullable VectorMatches within(Ranking ranking, double radius, RowFilter filter) {
    TileScan scan = scan(ranking, filter);
    return scan == null ? null : scan.within(radius);
  }

  private @Nullable TileScan scan(Ranking ranking, RowFilter filter) {
    long floats = floats();
    KeyBounds bounds = new KeyBounds(ranking);
    if (floats < limits.searchedFloats()
        || ranking.query().length != store.dimension()
        || !bounds.hold()) {
      return null;
    }
    long before = scans.getAndIncrement();
    if (before < SCANS_BEFORE_COPY || (double) before * floats < limits.scannedFloats()) {
      return null;
    }
    float[] leastKeys = gpu.run(this, card -> copy.leastKeys(card, bounds, limits.copyFloats()));
    if (leastKeys == null) {
      return null;
    }
    searches.incrementAndGet();
    return new TileScan(store, bounds, leastKeys, filter);
  }

  private long floats() {
    return store.size() * store.dimension();
  }

  @Override
  public boolean routes(int count) {
    return count >= limits.routedVectors()
        && floats() >= limits.builtFloats()
        && slowRoutings < SLOW_ROUTINGS;
  }

  @Override
  public int @Nullable [] route(RoutingWork work) {
    return gpu.run(this, card -> route(card, work));
  }

  private int[] route(Card card, RoutingWork work) {
    long start = nanos.getAsLong();
    int[] leaves;
    double coreNanos;
    try (CardMemory memory = new CardMemory(card)) {
      TreeDescent descent = new TreeDescent(memory, work, nanos);
      leaves = descent.run();
      coreNanos = descent.processorNanos();
    }
    int cores = Runtime.getRuntime().availableProcessors();
    int slow = slowRoutings;
    slowRoutings = nanos.getAsLong() - start > coreNanos / cores ? slow + 1 : 0;
    routed.addAndGet(leaves.length);
    return leaves;
  }

  @Override
  public String status() {
    String failure = gpu.failure();
    if (failure != null) {
      return "not used: " + failure;
    }
    String name = gpu.cardName();
    if (name == null || !gpu.serves(this)) {
      return "not needed so far";
    }
    return name
        + ": "
        + copy.searchedSlots()
        + " vectors held, "
        + searches.get()
        + " searches, "
        + routed.get()
        + " vectors routed"
        + (slowRoutings < SLOW_ROUTINGS ? "" : "; the processor routes faster");
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    gpu.leave(this, copy::release);
  }
}
