package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.index.vector.ExactAnswers;
import io.phenixdb.storage.index.vector.MeasuredRecall;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.SearchSeries;
import io.phenixdb.storage.index.vector.SearchStages;
import io.phenixdb.storage.index.vector.SearchTarget;
import io.phenixdb.storage.index.vector.VectorIndex;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a sample of the searches of an index against exact answers, and widens the searches that
 * miss their target. The sample is only in memory, and nothing but its mean recall leaves it.
 *
 * <p>Any thread may offer searches. One thread at a time calls {@link #check}.
 */
final class RecallMonitor {
  /** Larger searches are rare, and their recall is high. */
  private static final int MAX_ROWS = 2048;

  /** The checks that may take the larger share of the budget. */
  private static final int FIRST_SAMPLE = 384;

  /** Once the window is full, one search in this many is taken. */
  private static final int ONE_IN = 32;

  private static final long MAX_WAITING_BYTES = 2L << 20;

  /** What a waiting search counts at least, so that at most about a window of them wait. */
  private static final long SAMPLE_BYTES = MAX_WAITING_BYTES / RecallWindow.CAPACITY;

  /** Finding the last rows of a large search would cost more than the exact answer. */
  private static final int SURPLUS_PERCENT = 4;

  /** Searches that share a pass over the table. */
  private static final int CHECKED_TOGETHER = 48;

  /** A filter that passes more than one row in this many shares that pass. */
  private static final int SHARED_PASS_ONE_IN = 4;

  /** One call ranks about this many components, but checks at least one batch. */
  private static final double WORK_AT_ONCE = 2e9;

  /** Rows by which it is judged whether a pass would fetch blocks from COLD. */
  private static final int PROBED_ROWS = 64;

  private final RowVersions versions;
  private final VectorIndex index;
  private final int targetPercent;
  private final boolean hasFixedEffort;
  private final CheckBudget budget;
  private final Queue<Sample> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final RecallWindow window = new RecallWindow();

  /** The calibration under which the searches of the window were checked. */
  private List<Object> calibration = List.of();

  private volatile boolean hasEnough;
  private volatile Map<RecallWindow.Kind, Integer> widenings = Map.of();
  private volatile MeasuredRecall recall = MeasuredRecall.NONE;

  private record Sample(
      Ranking query, int k, int accuracyPercent, @Nullable RowIdSet filter, long bytes) {
    RecallWindow.Kind kind() {
      return new RecallWindow.Kind(accuracyPercent, filter != null);
    }
  }

  RecallMonitor(
      VectorIndex index,
      RowVersions versions,
      VectorIndexDefinition definition,
      CheckBudget budget) {
    this.versions = versions;
    this.index = index;
    this.targetPercent = definition.targetAccuracyPercent();
    this.hasFixedEffort = definition.options().containsKey("ef_search");
    this.budget = budget;
  }

  int widening(int accuracyPercent, boolean filtered) {
    return widening(new RecallWindow.Kind(accuracyPercent, filtered));
  }

  private int widening(RecallWindow.Kind kind) {
    return hasFixedEffort ? 1 : widenings.getOrDefault(kind, RecallWindow.FIRST_WIDENING);
  }

  /** That of the searches at the index's own target. */
  MeasuredRecall recall() {
    return recall;
  }

  /** Takes a search for the sample, or leaves it. The filter must not change any more. */
  void offer(float[] query, int k, int accuracyPercent, @Nullable RowIdSet filter) {
    if (accuracyPercent < 100
        && k <= MAX_ROWS
        && waitingBytes.get() < MAX_WAITING_BYTES
        && (!hasEnough || ThreadLocalRandom.current().nextInt(ONE_IN) == 0)
        && index.size() > VectorIndex.EXACT_UP_TO) {
      // A set that other searches use is in memory anyway.
      long bytes =
          Math.max(SAMPLE_BYTES, (long) Float.BYTES * query.length)
              + (filter == null || filter.isKept() ? 0 : filter.memoryBytes());
      Sample sample = new Sample(index.ranking(query), k, accuracyPercent, filter, bytes);
      waitingBytes.addAndGet(sample.bytes());
      waiting.add(sample);
    }
  }

  /** Checks some waiting searches, as far as the budget allows. */
  void check() {
    if (waiting.isEmpty() || !isAffordable()) {
      return;
    }
    VectorIndexStatus status = index.status(targetPercent);
    if (status.state() == VectorIndexStatus.State.BUILDING) {
      return;
    }
    List<Object> current = List.of(status.state(), status.measuredRecall());
    if (!current.equals(calibration)) {
      calibration = current;
      window.clear();
    }
    double batchWork = (double) CHECKED_TOGETHER * index.size() * index.dimension();
    double work = 0;

    while (work < WORK_AT_ONCE && !waiting.isEmpty() && budget.run(share(), this::checkBatch)) {
      work += batchWork;
    }
    if (work > 0) {
      widenings = window.widenings();
      recall = window.recall(targetPercent, this::widening);
      hasEnough = window.isFull();
    }
  }

  private CheckBudget.Share share() {
    return window.size() < FIRST_SAMPLE
        ? CheckBudget.Share.FIRST_SAMPLE
        : CheckBudget.Share.ROUTINE;
  }

  private boolean isAffordable() {
    VectorStore store = index.store();
    int end = store.end();
    return IntStream.range(0, Math.min(end, PROBED_ROWS))
        .mapToLong(i -> store.rowId((int) ((long) i * end / PROBED_ROWS)))
        .noneMatch(key -> key != VectorStore.EMPTY && store.vectors().needsFetch(key));
  }

  private void checkBatch() {
    List<Sample> together = new ArrayList<>();
    for (int i = 0; i < CHECKED_TOGETHER && waiting.poll() instanceof Sample sample; i++) {
      waitingBytes.addAndGet(-sample.bytes());
      if (sample.filter() == null || sample.filter().size() > index.size() / SHARED_PASS_ONE_IN) {
        together.add(sample);
      } else {
        measure(sample, index.store().nearest(sample.query(), sample.k(), entries(sample)));
      }
    }
    List<VectorMatches> exact =
        ExactAnswers.of(
            index.store(),
            together.stream()
                .map(each ->
                    new ExactAnswers.Question(
                        each.query(),
                        each.k(),
                        each.filter() == null ? RowFilter.ALL : entries(each)))
                .toList());
    for (int i = 0; i < together.size(); i++) {
      measure(together.get(i), exact.get(i));
    }
  }

  /**
   * Repeats a search at each level, until one is well above the target. Higher ones count as equal.
   */
  private void measure(Sample sample, VectorMatches exact) {
    double enough = Math.min(1, (sample.accuracyPercent() + SURPLUS_PERCENT) / 100.0);
    List<Double> recalls = new ArrayList<>();
    for (int level = 0; level < RecallWindow.LEVELS; level++) {
      if (level > 0 && recalls.getLast() >= enough) {
        recalls.add(recalls.getLast());
        continue;
      }
      SearchTarget target = new SearchTarget(sample.accuracyPercent(), 1 << level);
      RowFilter entries = entries(sample);
      VectorMatches found =
          SearchStages.search(
              sample.k(), rows -> index.nearest(sample.query().query(), rows, target, entries));
      recalls.add(ExactAnswers.recall(exact, found, key -> index.store().find(key) >= 0));
    }
    window.add(sample.kind(), sample.k(), recalls);
  }

  /** The entries that pass the filter of a search, whether or not they are still visible. */
  private RowFilter entries(Sample sample) {
    SearchSeries series = new SearchSeries();
    return sample.filter() instanceof RowIdSet set
        ? new VisibleEntries.InSet(versions, index.size(), RowFilter.ALL, set, series, false)
        : new VisibleEntries(versions, RowFilter.ALL, series);
  }
}
