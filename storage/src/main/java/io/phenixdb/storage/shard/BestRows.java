package io.phenixdb.storage.shard;

import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Merges the rows that the shards have found for one search. The order of ties does not depend on
 * the limit.
 */
final class BestRows {
  private final List<Match> matches = new ArrayList<>();
  private long scanned;
  private long ranked;

  private record Match(long rowId, double value) {}

  int size() {
    return matches.size();
  }

  void add(int shard, VectorMatches found) {
    add(shard, found.rowIds(), found.distances(), found.count());
    scanned += found.vectorsScanned();
    ranked += found.vectorsRanked();
  }

  void add(int shard, TextMatches found) {
    add(shard, found.rowIds(), found.scores(), found.count());
  }

  private void add(int shard, long[] rowIds, double[] values, int count) {
    for (int i = 0; i < count; i++) {
      matches.add(new Match(ShardRowIds.global(shard, rowIds[i]), values[i]));
    }
  }

  /** The rows with the smallest distances. Ties stay in the order of their shard. */
  VectorMatches nearest(int limit) {
    List<Match> best = first(Comparator.comparingDouble(Match::value), limit);
    return new VectorMatches(rowIds(best), values(best), best.size(), scanned, ranked);
  }

  /** The rows with the highest scores. */
  TextMatches highest(int limit) {
    List<Match> best =
        first(
            Comparator.comparingDouble(Match::value).reversed().thenComparingLong(Match::rowId),
            limit);
    return new TextMatches(rowIds(best), values(best), best.size());
  }

  private List<Match> first(Comparator<Match> order, int limit) {
    return matches.stream().sorted(order).limit(limit).toList();
  }

  private static long[] rowIds(List<Match> rows) {
    return rows.stream().mapToLong(Match::rowId).toArray();
  }

  private static double[] values(List<Match> rows) {
    return rows.stream().mapToDouble(Match::value).toArray();
  }
}
