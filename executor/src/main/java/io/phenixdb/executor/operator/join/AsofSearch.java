package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds for left rows the nearest right rows that meet the further condition of an ASOF join.
 * Confined to one run. All rows of a batch go through rounds together:
 *
 * <ol>
 *   <li>The condition is computed for each row's next candidates; the first that passes is found.
 *   <li>A row whose last candidate failed a limit has no partner.
 *   <li>The others skip the candidates that fail a bound ({@link RecordChain}).
 * </ol>
 *
 * <p>Rounds take more candidates a row as rows become fewer. A condition that is neither a limit
 * nor a bound takes time for each candidate that fails it.
 */
final class AsofSearch {
  private static final int ROUND_PAIRS = 4096;

  private final AsofFilter filter;
  private final AsofSide side;
  private final ExecutionContext context;
  private final Buffer buffer;

  /** One a bound, made when a nearest row fails for the first time; null for one of no use. */
  private final List<@Nullable RecordChain> chains = new ArrayList<>();

  AsofSearch(AsofFilter filter, AsofSide side, ExecutionContext context, Buffer buffer) {
    this.filter = filter;
    this.side = side;
    this.context = context;
    this.buffer = buffer;
  }

  /**
   * For each left row the place of its partner, or -1.
   *
   * @param nearest the places to begin at; used up
   */
  int[] passing(Batch left, int[] keys, int[] nearest) {
    Rounds rounds = new Rounds(left, keys, nearest);
    for (int width = 1; rounds.count > 0; width = Math.min(2 * width, ROUND_PAIRS)) {
      context.checkCancelled();
      rounds.tryNext(Math.clamp(ROUND_PAIRS / rounds.count, 1, width));
      filter.limits().forEach(rounds::keepWithin);
      rounds.advance();
    }
    return rounds.found;
  }

  private @Nullable RecordChain chain(int bound) {
    if (bound == chains.size()) {
      AsofFilter.Bound of = filter.bounds().get(bound);
      ColumnVector values = ifComputable(of.right(), side.rows());
      if (values != null) {
        buffer.add(Columns.sizeBytes(values) + 12L * values.size());
      }
      chains.add(
          values == null ? null : new RecordChain(side.byPlace(values), of, side.direction()));
    }
    return chains.get(bound);
  }

  /**
   * A part of the condition over rows, or null when it fails for one: another part may be there to
   * keep that row from it, as {@code x <> 0} is for {@code 1 / x}. It is then no short cut.
   */
  private @Nullable ColumnVector ifComputable(Evaluator part, Batch rows) {
    try {
      return part.evaluate(rows, context);
    } catch (DatabaseException e) {
      if (!e.state().isCausedByValues()) {
        throw e;
      }
      return null;
    }
  }

  /** The search of one batch. */
  private final class Rounds {
    private final Batch left;
    private final int[] keys;
    private final int[] places;
    private final int[] found;
    private final List<@Nullable ColumnVector> boundValues = new ArrayList<>();

    /** The rows that are still searching come first. */
    private final int[] pending;

    private int count;

    Rounds(Batch left, int[] keys, int[] places) {
      this.left = left;
      this.keys = keys;
      this.places = places;
      this.found = new int[places.length];
      Arrays.fill(found, -1);
      this.pending = IntStream.range(0, places.length).filter(row -> places[row] >= 0).toArray();
      this.count = pending.length;
    }

    /** Tries this many candidates of each row; a row's place is then the last that was tried. */
    void tryNext(int width) {
      int[] lefts = new int[count * width];
      int[] candidates = new int[lefts.length];
      int pairs = 0;
      for (int i = 0; i < count; i++) {
        int row = pending[i];
        int tries = Math.min(width, side.placesLeft(keys[row], places[row]));
        for (int step = 0; step < tries; step++) {
          lefts[pairs] = row;
          candidates[pairs++] = places[row] + step * side.direction();
        }
        places[row] = candidates[pairs - 1];
      }
      int[] passed = new int[pairs];
      Batch tried = side.pairs(left, lefts, candidates, pairs);
      for (int i = Selection.pairPositions(filter.whole(), tried, passed, context) - 1;
          i >= 0;
          i--) {
        found[lefts[passed[i]]] = candidates[passed[i]];
      }
      int kept = 0;
      for (int i = 0; i < count; i++) {
        pending[kept] = pending[i];
        kept += found[pending[i]] < 0 ? 1 : 0;
      }
      count = kept;
    }

    void keepWithin(Evaluator limit) {
      int[] last = new int[count];
      Arrays.setAll(last, i -> places[pending[i]]);
      ColumnVector holds =
          count == 0 ? null : ifComputable(limit, side.pairs(left, pending, last, count));
      if (holds != null) {
        int[] passed = new int[count];
        count = Selection.positions(holds, passed);
        for (int i = 0; i < count; i++) {
          pending[i] = pending[passed[i]];
        }
      }
    }

    /** Goes to each row's next candidate that may pass; rows without one are done. */
    void advance() {
      int kept = 0;
      for (int i = 0; i < count; i++) {
        int row = pending[i];
        int place = places[row] + side.direction();
        for (int bound = 0; bound < filter.bounds().size(); bound++) {
          place = side.placesLeft(keys[row], place) > 0 ? skipped(bound, place, row) : -1;
        }
        places[row] = place;
        pending[kept] = row;
        kept += side.placesLeft(keys[row], place) > 0 ? 1 : 0;
      }
      count = kept;
    }

    private int skipped(int bound, int place, int row) {
      while (boundValues.size() <= bound) {
        boundValues.add(ifComputable(filter.bounds().get(boundValues.size()).left(), left));
      }
      RecordChain chain = chain(bound);
      ColumnVector limits = boundValues.get(bound);
      return chain == null || limits == null ? place : chain.nearest(place, limits, row);
    }
  }
}
