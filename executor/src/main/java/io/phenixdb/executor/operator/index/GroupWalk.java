package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.physical.SkipScan;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.key.IndexCursor;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a {@link SkipScan}. It walks the index in the direction of the wanted end, so that a
 * single seek finds both the next group and its first row. Confined to one thread.
 *
 * <p>Costs are counted in fetched rows, as those of {@link IndexScanOperator} are.
 */
final class GroupWalk {
  private static final int SEEK_COST = 16;
  private static final int TEST_COST = 12;

  /** After so many groups, and at each doubling, it predicts the cost of the others. */
  private static final int FIRST_PREDICTION = 32;

  private static final byte[] NULL_KEY = new KeyEncoder().appendNull().before();

  private final SkipScan skip;
  private final LookupIndex index;
  private final FetchedRows rows;
  private final TableReader table;
  private final ExecutionContext context;
  private final List<DataType> groupTypes;

  /** The types of the columns of a group, and of the column that orders it. */
  private final List<DataType> orderTypes;

  private final List<KeyRange> ranges;

  /** The ranges of the column that orders a group; null if {@link #ranges} tell all about it. */
  private final @Nullable List<KeyRange> ofNextColumn;

  private final LongStream.Builder found = LongStream.builder();
  private final long[] rowId = new long[1];
  private long wanted;
  private long budget;
  private long cost;

  GroupWalk(
      SkipScan skip,
      GroupRanges groups,
      FetchedRows rows,
      TableReader table,
      ExecutionContext context) {
    this.skip = skip;
    this.index = skip.access().index();
    this.rows = rows;
    this.table = table;
    this.context = context;
    this.groupTypes = groups.types(skip.width());
    this.orderTypes = groups.types(skip.width() + (skip.ends().isEmpty() ? 0 : 1));
    List<KeyBox> boxes = groups.boxes(context);
    this.ranges = KeyBounds.ranges(boxes);
    boolean known =
        boxes.stream().allMatch(box -> box.fixes(skip.width()))
            || boxes.stream().anyMatch(box -> !box.limits(skip.width()));
    this.ofNextColumn = known ? null : groups.ofNextColumn(boxes);
  }

  /**
   * The ids of so many passing rows of each group, with their ties; null if that costs too much.
   */
  long @Nullable [] find(long rowsOfGroup, long maxCost) {
    wanted = rowsOfGroup;
    budget = maxCost;
    List<SkipScan.End> ends = skip.ends().isEmpty() ? List.of(SkipScan.End.SMALLEST) : skip.ends();
    for (SkipScan.End end : ends) {
      if (!walk(end == SkipScan.End.LARGEST)) {
        return null;
      }
    }
    return ends.size() == 1 ? found.build().toArray() : found.build().distinct().toArray();
  }

  private boolean walk(boolean descending) {
    Deque<KeyRange> left = new ArrayDeque<>(descending ? ranges.reversed() : ranges);
    long costBefore = cost;
    for (int seeks = 1; !left.isEmpty(); seeks++) {
      context.checkCancelled();
      KeyRange range = left.removeFirst();
      if (seek(List.of(range), descending) instanceof IndexCursor cursor) {
        byte[] group = cursor.leadingKey(groupTypes);
        KeyRange whole = KeyRange.startingWith(group);
        if (ofNextColumn == null) {
          take(cursor, group);
        } else if (seek(directed(whole, ofNextColumn, descending), descending)
            instanceof IndexCursor inRange) {
          take(inRange, group);
        }
        KeyRange rest = range.beyond(whole, descending);
        if (!rest.isEmpty()) {
          left.addFirst(rest);
        }
      }
      boolean predicts = seeks >= FIRST_PREDICTION && Integer.bitCount(seeks) == 1;
      if (cost + (predicts ? predicted(left, cost - costBefore) : 0) > budget) {
        return false;
      }
    }
    return true;
  }

  private static List<KeyRange> directed(KeyRange group, List<KeyRange> next, boolean descending) {
    List<KeyRange> parts = GroupRanges.within(group, next);
    return descending ? parts.reversed() : parts;
  }

  /** The cost of the ranges that are left, if their groups are like those so far. */
  private double predicted(Deque<KeyRange> left, long spent) {
    double ahead = table.estimatedRows(index, List.copyOf(left));
    return spent * ahead / Math.max(1, table.estimatedRows(index, ranges) - ahead);
  }

  /** A cursor at the first row of some ranges, or null if they have none. */
  private @Nullable IndexCursor seek(List<KeyRange> parts, boolean descending) {
    cost += SEEK_COST;
    IndexCursor cursor = table.scanIndex(index, parts, descending);
    return cursor.next(rowId, 1) == 1 ? cursor : null;
  }

  /** Takes the wanted rows of a group from a cursor that stands at its first one. */
  private void take(IndexCursor cursor, byte[] group) {
    boolean ordered = orderTypes.size() > groupTypes.size();
    byte[] last = null;
    long count = 0;
    do {
      byte[] key = cursor.leadingKey(orderTypes);
      if (key.length < group.length
          || !Arrays.equals(key, 0, group.length, group, 0, group.length)
          || (count >= wanted && !(ordered && Arrays.equals(key, last)))) {
        return;
      }
      if (passes()) {
        found.add(rowId[0]);
        // A descending walk meets NULL first, even if the reader ignores it or wants it last.
        if (!Arrays.equals(key, group.length, key.length, NULL_KEY, 0, NULL_KEY.length)) {
          count++;
          last = key;
        }
      }
    } while (++cost <= budget && cursor.next(rowId, 1) == 1);
  }

  private boolean passes() {
    if (rows.passesAll()) {
      return true;
    }
    cost += TEST_COST;
    return rows.passes(table, rowId[0], context);
  }
}
