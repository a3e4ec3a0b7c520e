package io.phenixdb.storage.index.gpu;

import io.phenixdb.storage.index.vector.NearestRows;
import io.phenixdb.storage.index.vector.Ranking;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.SearchCancellation;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.BitSet;
import java.util.function.DoublePredicate;
import java.util.function.IntConsumer;

/**
 * The CPU's part of an exact search: it ranks the slots of the tiles that their least key does not
 * exclude, and all slots after the last tile. Rows, their visibility and their distances are the
 * store's and the filter's alone. One search, one thread.
 */
final class TileScan {
  private final VectorStore store;
  private final KeyBounds bounds;
  private final float[] leastKeys;
  private final RowFilter filter;
  private final BitSet visited = new BitSet();
  private long ranked;

  /**
   * A scan.
   *
   * @param leastKeys for the first tiles of the store's slots
   */
  TileScan(VectorStore store, KeyBounds bounds, float[] leastKeys, RowFilter filter) {
    this.store = store;
    this.bounds = bounds;
    this.leastKeys = leastKeys;
    this.filter = filter;
  }

  /** About how many tiles hold the nearest {@code k} accepted rows. */
  static double tilesFor(int k, RowFilter filter) {
    return k / filter.share();
  }

  /** As {@link VectorStore#nearest}. */
  VectorMatches nearest(int k) {
    Ranking ranking = bounds.ranking();
    NearestRows nearest = new NearestRows(k);
    IntConsumer offer = slot -> store.offer(slot, ranking, filter, nearest);
    DoublePredicate tooFar = rank -> rank > nearest.bound();
    // The most promising tiles come first, so that few of the others remain.
    VectorMatches promising = promising((int) Math.min(leastKeys.length, 2 * tilesFor(k, filter)));
    for (int i = 0; i < promising.count(); i++) {
      int tile = (int) promising.rowIds()[i];
      if (!tooFar.test(bounds.leastRank(leastKeys[tile]))) {
        visit(tile, offer);
      }
    }
    int end = visitOthers(tooFar, offer);
    return nearest.drain(ranking, end, ranked);
  }

  private VectorMatches promising(int count) {
    NearestRows tiles = new NearestRows(count);
    for (int tile = 0; tile < leastKeys.length; tile++) {
      tiles.offer(leastKeys[tile], tile);
    }
    return tiles.drain(key -> key, 0, 0);
  }

  /** As {@link VectorStore#within}. */
  VectorMatches within(double radius) {
    Ranking ranking = bounds.ranking();
    NearestRows found = new NearestRows(Integer.MAX_VALUE - 8);
    int end =
        visitOthers(
            rank -> ranking.distance(rank) > radius,
            slot -> store.offerWithin(slot, ranking, radius, filter, found));
    return found.drain(ranking, end, ranked);
  }

  /**
   * Visits what has not been visited and is not too far; returns the end of the slots.
   *
   * @param tooFar once true of a rank, true of it and of greater ones from then on
   */
  private int visitOthers(DoublePredicate tooFar, IntConsumer offer) {
    int end = store.end();
    float ruledOutFrom = Float.NaN;
    for (int tile = 0; tile < Math.ceilDiv(end, Tiles.WIDTH); tile++) {
      float key = tile < leastKeys.length ? leastKeys[tile] : Float.NEGATIVE_INFINITY;
      if (key >= ruledOutFrom || visited.get(tile)) {
        continue;
      }
      if (tooFar.test(bounds.leastRank(key))) {
        ruledOutFrom = key;
      } else {
        visit(tile, offer);
      }
    }
    return end;
  }

  private void visit(int tile, IntConsumer offer) {
    SearchCancellation.check();
    visited.set(tile);
    int first = tile * Tiles.WIDTH;
    int count = Math.min(Tiles.WIDTH, store.end() - first);
    for (int i = 0; i < count; i++) {
      offer.accept(first + i);
    }
    ranked += count;
  }
}
