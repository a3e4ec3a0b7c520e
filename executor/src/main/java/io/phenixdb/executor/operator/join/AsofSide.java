package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.Arrays;

/**
 * The right rows of an ASOF join, numbered by places: those of a key are consecutive and ordered by
 * time, and -1 is no place. A search gallops from where the last one of its key ended, so left rows
 * in time order take O(1) each, and others O(log rows). Confined to one run.
 */
final class AsofSide {
  private final BuildSide side;
  private final ColumnVector moments;
  private final ValueOrder order;
  private final boolean before;

  /** Whether a row with exactly the searched time precedes the boundary. */
  private final boolean equalInFront;

  private final int[] lastBoundaries;

  private AsofSide(AsofJoinOperator join, BuildSide side, ColumnVector moments) {
    this.side = side;
    this.moments = byPlace(moments);
    this.order = ValueOrder.of(join.rightMoment().type());
    this.before = join.before();
    this.equalInFront = join.before() == join.orEqual();
    this.lastBoundaries = new int[side.index().size()];
    Arrays.setAll(lastBoundaries, side::firstPlace);
  }

  /**
   * Indexes rows; the buffer then counts what is held.
   *
   * @param sorted dense, by rising moment, which none lacks
   */
  static AsofSide of(AsofJoinOperator join, Batch sorted, ExecutionContext context, Buffer buffer) {
    BuildSide side = BuildSide.of(sorted, join.rightKeys(), join.nullSafe(), context, buffer);
    AsofSide made = new AsofSide(join, side, join.rightMoment().evaluate(sorted, context));
    buffer.add(Columns.sizeBytes(made.moments) + 4L * made.lastBoundaries.length);
    return made;
  }

  Batch rows() {
    return side.rows();
  }

  /** A column over {@link #rows} in the order of places. */
  ColumnVector byPlace(ColumnVector column) {
    return side.unique() ? column : column.gather(side.byKey(), side.byKey().length);
  }

  /** The moments at some places; NULL for no place. */
  ColumnVector moments(int[] places) {
    return moments.gather(places, places.length);
  }

  /** What leads from a place to the next farther one: -1 or 1. */
  int direction() {
    return before ? -1 : 1;
  }

  /** How many places of a key there are from one on, itself included; at most 0 beyond them. */
  int placesLeft(int key, int place) {
    return place < 0 ? 0 : before ? place - side.firstPlace(key) + 1 : side.endPlace(key) - place;
  }

  /** The number of each row's keys; negative where no right row has them. */
  int[] keys(ColumnVector[] columns, int rows) {
    int[] keys = new int[rows];
    side.index().assign(columns, rows, keys, false);
    return keys;
  }

  /** For each left row the place of the nearest right row of its keys. */
  int[] nearest(int[] keys, ColumnVector leftMoments) {
    int[] places = new int[keys.length];
    for (int row = 0; row < keys.length; row++) {
      int key = keys[row];
      if (key < 0 || leftMoments.isNull(row)) {
        places[row] = -1;
        continue;
      }
      int boundary = boundary(key, leftMoments, row);
      lastBoundaries[key] = boundary;
      int place = before ? boundary - 1 : boundary;
      places[row] = placesLeft(key, place) > 0 ? place : -1;
    }
    return places;
  }

  /** The first position of a key that does not precede a left row. */
  private int boundary(int key, ColumnVector leftMoments, int row) {
    int low = side.firstPlace(key);
    int high = side.endPlace(key);
    int last = lastBoundaries[key];
    if (last > low && !inFront(last - 1, leftMoments, row)) {
      high = last - 1;
    } else {
      low = last;
      for (long step = 1; step <= high - low; step *= 2) {
        int probe = (int) (low + step - 1);
        if (!inFront(probe, leftMoments, row)) {
          high = probe;
          break;
        }
        low = probe + 1;
      }
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (inFront(middle, leftMoments, row)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private boolean inFront(int place, ColumnVector leftMoments, int row) {
    int comparison = order.compare(moments, place, leftMoments, row);
    return comparison < 0 || (comparison == 0 && equalInFront);
  }

  /** Left rows beside the right rows at places; NULLs for no place. */
  Batch pairs(Batch left, int[] lefts, int[] places, int count) {
    int[] rights = new int[count];
    for (int i = 0; i < count; i++) {
      rights[i] = places[i] < 0 ? -1 : side.row(places[i]);
    }
    return JoinedRows.pairs(left, lefts, side.rows(), rights, count);
  }
}
