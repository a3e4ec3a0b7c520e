package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.report.TierMove;
import io.phenixdb.storage.runtime.schedule.Pacer;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.heat.LayoutPlanner;
import io.phenixdb.storage.table.heat.LayoutPlanner.Choice;
import io.phenixdb.storage.table.heat.LayoutPlanner.SegmentUse;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Puts rows of like heat into the same segments, where {@link LayoutPlanner} finds that this pays.
 * A replacement holds a few full segments at most; what it has read, written and computed decides
 * when the next may begin. The caller must hold no lock.
 */
final class HeatLayout {
  /** Rows of one replacement, in full segments. */
  private static final int MOST_SEGMENTS = 4;

  /** A twentieth of a processor. */
  private static final long CPU_NANOS_PER_SECOND = 50_000_000;

  private final DatabaseState state;
  private final Checkpointer checkpointer;
  private final SegmentStores depot;
  private final int segmentRows;
  private final Clock clock;
  private final MoveLog moves;
  private final IoBudget bytes;
  private final IoBudget cpu = new IoBudget(() -> CPU_NANOS_PER_SECOND, System::nanoTime);

  private final Map<Long, LayoutEffect> effects = new HashMap<>();
  private long evictedBytes;

  /**
   * A layout of all tables.
   *
   * @param bytes the I/O budget for background work, shared with compaction
   */
  HeatLayout(
      DatabaseState state,
      Checkpointer checkpointer,
      SegmentStores depot,
      int segmentRows,
      Clock clock,
      MoveLog moves,
      IoBudget bytes) {
    this.state = state;
    this.checkpointer = checkpointer;
    this.depot = depot;
    this.segmentRows = segmentRows;
    this.clock = clock;
    this.moves = moves;
    this.bytes = bytes;
  }

  /** Runs the rewrites that pay; returns the number of rows written. */
  long run() {
    return run(false);
  }

  /** Runs the rewrites that pay, within the budgets. The rest waits for the next call. */
  long runWithin() {
    return run(true);
  }

  private long run(boolean within) {
    synchronized (checkpointer) {
      effects.forEach((tableId, effect) -> effect.observe(depot.cacheUse(tableId)));
      long evicted = depot.evictedBytes();
      if (evicted == evictedBytes || (within && !(bytes.allows() && cpu.allows()))) {
        return 0; // Whatever is read stays in memory, wherever it lies.
      }
      evictedBytes = evicted;
      long began = Pacer.threadCpuNanos();
      long rows = 0;
      for (TableStore store : state.tables()) {
        TableDefinition table = state.published().catalog().table(store.tableId());
        if (table != null && (!within || bytes.allows())) {
          rows += arrange(store, table);
        }
      }
      cpu.spend(Pacer.threadCpuNanos() - began);
      return rows;
    }
  }

  private long arrange(TableStore store, TableDefinition table) {
    LayoutEffect effect = effects.computeIfAbsent(store.tableId(), id -> new LayoutEffect(moves));
    Map<Long, Segment> segments =
        store.segments().stream().collect(Collectors.toMap(Segment::id, Function.identity()));
    int columns = table.columns().size();
    if (segments.values().stream()
        .noneMatch(segment ->
            LayoutPlanner.mayPay(
                segment.blockCount(), segment.reads().misses(), columns, effect.reluctance()))) {
      return 0;
    }
    List<SegmentUse> uses =
        store.segments().stream()
            .map(segment -> LayoutPlanner.use(segment.id(), segment.reads()))
            .toList();
    List<Choice> choices =
        LayoutPlanner.choose(uses, columns, memoryRows(store), effect.reluctance());
    long rows = 0;
    for (Tier tier : Tier.values()) {
      List<Choice> some = new ArrayList<>();
      long room = (long) MOST_SEGMENTS * segmentRows;
      for (Choice choice : choices) {
        Segment segment = segments.get(choice.segment().segmentId());
        if (segment != null
            && segment.place().equals(TierPlace.of(tier))
            && !segment.isClustered()
            && segment.rows() <= room) {
          room -= segment.rows();
          some.add(choice);
        }
      }
      if (!some.isEmpty()) {
        double misses = uses.stream().mapToDouble(SegmentUse::misses).sum();
        double saved = some.stream().mapToDouble(Choice::savedMisses).sum();
        List<Segment> replaced =
            some.stream().map(choice -> segments.get(choice.segment().segmentId())).toList();
        rows += split(store, table, tier, replaced);
        effect.begin(move(store, tier, replaced, saved / misses), depot.cacheUse(store.tableId()));
      }
    }
    return rows;
  }

  /** About how many rows of a table the cache holds. */
  private long memoryRows(TableStore store) {
    long resident = store.segments().stream().mapToLong(Segment::residentRows).sum();
    long rows = Math.max(1, sum(store.segments(), Segment::rows));
    double rowBytes = Math.max(1.0, (double) sum(store.segments(), Segment::sizeBytes) / rows);
    return resident > 0 ? resident : (long) (depot.cacheBytes() / rowBytes);
  }

  private static long sum(List<Segment> segments, ToLongFunction<Segment> value) {
    return segments.stream().mapToLong(value).sum();
  }

  private long split(TableStore store, TableDefinition table, Tier tier, List<Segment> replaced) {

    long rows =
        checkpointer.replace(
            store,
            replaced,
            oldest -> {
              long[] rowIds =
                  replaced.stream()
                      .flatMapToLong(segment -> Arrays.stream(store.segmentRowIds(segment, oldest)))
                      .sorted()
                      .toArray();
              return new HeatSplit(depot, store, store.columns().toWrite(table), segmentRows, tier)
                  .write(rowIds);
            });
    bytes.spend(2 * sum(replaced, Segment::sizeBytes));
    return rows;
  }

  private TierMove move(TableStore store, Tier tier, List<Segment> replaced, double saving) {
    TierMove move =
        new TierMove(
            clock.millis(),
            store.tableId(),
            tier,
            tier,
            sum(replaced, Segment::rows),
            sum(replaced, Segment::sizeBytes),
            "rows that are read often were put together",
            Math.min(1, saving),
            null);
    moves.add(move);
    return move;
  }
}
