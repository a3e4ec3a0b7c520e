package io.phenixdb.storage.table.heat;

import io.phenixdb.storage.engine.report.HeatClass;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the segments to rewrite in the order of heat, so that frequently read rows share blocks
 * and stay cached. Deterministic and stateless.
 *
 * <ol>
 *   <li>Were the whole table sorted so, the classes would fill the memory that its blocks take by
 *       now, the busiest first: a fractional knapsack, for which being greedy is best.
 *   <li>The remaining misses of a segment are the reads of its other rows. But not each of them:
 *       where reads come in runs, one miss serves many, so a class causes at most as many misses as
 *       the whole segment does. Where runs rule there is nothing to save, and order by key stays.
 *   <li>A segment is rewritten once its avoidable misses have cost more than the rewrite. So no
 *       forecast is needed, and writing never costs more than it could have saved by then.
 * </ol>
 */
public final class LayoutPlanner {
  private static final int CLASSES = HeatClass.values().length;

  /** What writing a column of a block costs, in lookups that read one row of it from its file. */
  private static final double COLUMN_COST = 64;

  /** What a replacement costs besides, as this many blocks: new files, a manifest. */
  private static final double FIXED_BLOCKS = 2;

  /** Savings below this share of the misses are taken for noise. */
  private static final double LEAST_SHARE = 0.1;

  private LayoutPlanner() {}

  /**
   * How a segment was read, earlier reads counting less.
   *
   * @param blocks in its file
   * @param misses lookups whose block was not in memory
   * @param reads lookups by class of heat of the row
   * @param rows rows by class of heat
   */
  public record SegmentUse(
      long segmentId, int blocks, double misses, double[] reads, long[] rows) {}

  /**
   * A segment to rewrite.
   *
   * @param savedMisses how many of its misses it would not have had
   */
  public record Choice(SegmentUse segment, double savedMisses) {}

  /**
   * The segments that are worth it, the most profitable first.
   *
   * @param columns columns of the table
   * @param memoryRows how many of its rows fit into memory
   * @param reluctance 1, or more where earlier choices have not saved what they promised
   */
  public static List<Choice> choose(
      List<SegmentUse> segments, int columns, long memoryRows, double reluctance) {
    double[] missing = missingShares(segments, memoryRows);
    List<Choice> choices = new ArrayList<>();
    for (SegmentUse segment : segments) {
      double saved = segment.misses();
      for (int heat = 0; heat < CLASSES; heat++) {
        saved -= missing[heat] * Math.min(segment.reads()[heat], segment.misses());
      }
      if (saved > needed(segment.blocks(), segment.misses(), columns, reluctance)) {
        choices.add(new Choice(segment, saved));
      }
    }
    choices.sort(
        Comparator.comparingDouble(
                (Choice choice) -> -choice.savedMisses() / choice.segment().blocks())
            .thenComparingLong(choice -> choice.segment().segmentId()));
    return choices;
  }

  /** How many misses a segment has to save. */
  private static double needed(int blocks, double misses, int columns, double reluctance) {
    double cost = (blocks + FIXED_BLOCKS) * columns * COLUMN_COST;
    return LEAST_SHARE * misses + reluctance * cost;
  }

  /** Whether a segment may be worth it at all, which is known without a look at its rows. */
  public static boolean mayPay(int blocks, double misses, int columns, double reluctance) {
    return misses > needed(blocks, misses, columns, reluctance);
  }

  /** By class, the share of its rows that would not be in memory. */
  private static double[] missingShares(List<SegmentUse> segments, long memoryRows) {
    double[] missing = new double[CLASSES];
    double room = memoryRows;
    for (int heat = 0; heat < CLASSES; heat++) {
      int of = heat;
      long rows = segments.stream().mapToLong(segment -> segment.rows()[of]).sum();
      double held = Math.min(rows, room);
      missing[heat] = rows == 0 ? 0 : 1 - held / rows;
      room -= held;
    }
    return missing;
  }

  /** How a segment was read, from what is known of its blocks. */
  public static SegmentUse use(long segmentId, SegmentReads reads) {
    double[] byClass = new double[CLASSES];
    long[] rows = new long[CLASSES];
    int[] rowsByCount = new int[1 << Byte.SIZE];
    for (int block = 0; block < reads.blockCount(); block++) {
      byte[] counts = reads.heat(block).counts();
      if (counts == null) {
        rows[HeatClass.IDLE.ordinal()] += reads.blockRows(block);
      } else {
        for (byte count : counts) {
          rowsByCount[Byte.toUnsignedInt(count)]++;
        }
      }
    }
    for (int count = 0; count < rowsByCount.length; count++) {
      int of = ReadCount.heat((byte) count).ordinal();
      rows[of] += rowsByCount[count];
      byClass[of] += (double) rowsByCount[count] * ReadCount.reads((byte) count);
    }
    return new SegmentUse(segmentId, reads.blockCount(), reads.misses(), byClass, rows);
  }
}
