package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a table scan.
 *
 * @param columns ordinals of the columns to return, in order; {@link #ROW_ID}, {@link #TIER},
 *     {@link #WRITTEN} and {@link #LAST_READ} are pseudo-columns
 * @param ranges conjunction of ranges for skipping blocks
 * @param tiers tiers to read; blocks in others are not touched
 * @param maxBlocks blocks to read, evenly spread over the table: a sample; {@link #ALL_BLOCKS} for
 *     a full scan
 * @param firstRowId committed rows with smaller ids are left out; own rows never are
 * @param runs tells, by a row id divided by {@link #RUN_ROWS}, the rows that are of interest; null
 *     for all. As with ranges, a scan may return others too.
 * @param top lets the scan read its blocks in the order of a column and skip the last ones; or null
 * @param paths what is read of JSONB columns; another node does not get this hint
 */
public record ScanRequest(
    int[] columns,
    List<ColumnRange> ranges,
    Set<Tier> tiers,
    int maxBlocks,
    long firstRowId,
    @NotSent @Nullable LongPredicate runs,
    @NotSent @Nullable Top top,
    @NotSent List<PathRequest> paths) {
  /** A column by its ordinal, and the bound that its values must reach. */
  public record Top(int column, TopBound bound) {}

  /** Reads every block. */
  public static final int ALL_BLOCKS = Integer.MAX_VALUE;

  /**
   * As the first row id: the rows that the running schema change has yet to process. Each shard
   * knows where its own begin.
   */
  public static final long UNPROCESSED = Long.MIN_VALUE;

  /** The number of consecutive row ids that a sample takes or leaves together. */
  public static final int RUN_ROWS = 128;

  /** Pseudo-column: the row id, a BIGINT. */
  public static final int ROW_ID = -1;

  /** Pseudo-column: the tier as VARCHAR 'HOT', 'WARM' or 'COLD'. */
  public static final int TIER = -2;

  /** Pseudo-column: when the row was written, a TIMESTAMP WITH TIME ZONE; NULL for own rows. */
  public static final int WRITTEN = -3;

  /**
   * Pseudo-column: when the row was read last, as far as that is known, a TIMESTAMP WITH TIME ZONE;
   * NULL for rows that are in no file yet. Answers depend on what this machine has seen.
   */
  public static final int LAST_READ = -4;

  public ScanRequest {
    if (maxBlocks < 1) {
      throw new IllegalArgumentException("a scan of " + maxBlocks + " blocks");
    }
    ranges = List.copyOf(ranges);
    tiers = Set.copyOf(tiers);
    paths = paths == null ? List.of() : List.copyOf(paths);
  }

  /** A scan of some blocks in some tiers. */
  public ScanRequest(int[] columns, List<ColumnRange> ranges, Set<Tier> tiers, int maxBlocks) {
    this(columns, ranges, tiers, maxBlocks, 1, null, null, List.of());
  }

  /** A scan of all blocks in some tiers. */
  public ScanRequest(int[] columns, List<ColumnRange> ranges, Set<Tier> tiers) {
    this(columns, ranges, tiers, ALL_BLOCKS);
  }

  /** Whether it asks how rows are used, which is no use of them. */
  public boolean asksForUse() {
    return Arrays.stream(columns).anyMatch(column -> column == WRITTEN || column == LAST_READ);
  }

  /** This request without committed rows before a row id. */
  public ScanRequest from(long rowId) {
    return new ScanRequest(columns, ranges, tiers, maxBlocks, rowId, runs, top, paths);
  }

  /** This request for some runs of rows. */
  public ScanRequest ofRuns(LongPredicate wanted) {
    return new ScanRequest(columns, ranges, tiers, maxBlocks, firstRowId, wanted, top, paths);
  }

  /** This request for some paths of its JSONB columns. */
  public ScanRequest ofPaths(List<PathRequest> wanted) {
    return new ScanRequest(columns, ranges, tiers, maxBlocks, firstRowId, runs, top, wanted);
  }

  /** This request for the first rows in some order. */
  public ScanRequest ofTop(Top wanted) {
    return new ScanRequest(columns, ranges, tiers, maxBlocks, firstRowId, runs, wanted, paths);
  }

  /** A scan of some columns of all rows. */
  public static ScanRequest of(int... columns) {
    return new ScanRequest(columns, List.of(), EnumSet.allOf(Tier.class));
  }
}
