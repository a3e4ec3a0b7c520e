package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.report.SegmentHeat;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.heat.CountMemory;
import io.phenixdb.storage.table.heat.SegmentReads;
import io.phenixdb.storage.table.segment.Segment;
import io.phenixdb.storage.table.state.DatabaseState;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Watches how segments are read: lets earlier reads count less, keeps the counts within their
 * memory and, from time to time and at closing, in a file. Thread-safe.
 */
final class HeatWatch {
  private static final long SAVE_MILLIS = 600_000;

  private final DatabaseState state;
  private final CountMemory counts;
  private final @Nullable HeatFile file;
  private final Clock clock;
  private long savedMillis;

  /**
   * A watch over all segments.
   *
   * @param directory where the file is; null in memory, where nothing is kept
   */
  HeatWatch(
      DatabaseState state,
      SegmentStores depot,
      @Nullable DatabaseDirectory directory,
      Clock clock) {
    this.state = state;
    this.counts = depot.counts();
    this.file = directory == null ? null : new HeatFile(directory.disk(), directory.path());
    this.clock = clock;
    this.savedMillis = clock.millis();
  }

  private List<Segment> segments() {
    return state.tables().stream().map(TableStore::segments).flatMap(List::stream).toList();
  }

  /**
   * Loads the statistics of the segments from the file, and ignores invalid content.
   *
   * @return what was in memory when it was written, to be loaded again
   */
  WarmStart load() {
    return new WarmStart(file == null ? List.of() : file.read(segments()));
  }

  /** Looks at all segments. */
  synchronized void run() {
    observe();
    if (clock.millis() - savedMillis >= SAVE_MILLIS) {
      save();
    }
  }

  /** Notes what was read since the last look, and lets earlier reads count less. */
  synchronized void observe() {
    long now = clock.millis();
    List<Segment> segments = segments();
    segments.forEach(segment -> segment.reads().observe(now));
    if (counts.excessBytes() > 0) {
      forget(segments, counts.excessBytes());
    }
  }

  /** Releases the counts of the blocks that are read least. */
  private static void forget(List<Segment> segments, long bytes) {
    record Counted(SegmentReads reads, int block, int bytes, long lookups) {}
    List<Counted> all = new ArrayList<>();
    for (Segment segment : segments) {
      SegmentReads reads = segment.reads();
      reads.eachCounted((block, size, sum) -> all.add(new Counted(reads, block, size, sum)));
    }
    all.sort(Comparator.comparingLong(Counted::lookups));
    long left = bytes;
    for (Counted block : all) {
      if (left <= 0) {
        break;
      }
      block.reads().forget(block.block());
      left -= block.bytes();
    }
  }

  /** Writes the file. */
  synchronized void save() {
    if (file != null) {
      observe();
      savedMillis = clock.millis();
      file.write(segments(), savedMillis);
    }
  }

  /** How much each segment is read, as of now. */
  synchronized List<SegmentHeat> report() {
    observe();
    List<SegmentHeat> heats = new ArrayList<>();
    for (Segment segment : segments()) {
      SegmentReads reads = segment.reads();
      heats.add(
          new SegmentHeat(
              segment.tableId(),
              segment.id(),
              segment.tier(),
              segment.rows(),
              segment.sizeBytes(),
              reads.lookups(),
              Math.round(reads.scans()),
              reads.lastLookupMillis(),
              reads.lastScanMillis()));
    }
    return heats;
  }
}
