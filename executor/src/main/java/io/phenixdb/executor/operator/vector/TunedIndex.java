package io.phenixdb.executor.operator.vector;

import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.executor.operator.search.FilteredRanking;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TunedVectorReader;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.RowSubset;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A vector index with one query, as the stages of a search use it. Confined to one thread. */
final class TunedIndex implements FilteredRanking.Index<VectorMatches> {
  static final int EXACT = 100;

  private final VectorReader index;
  private final float[] query;
  private final @Nullable OperatorProfile profile;

  /** The current tunings by whether the search is within a set. Asking for one counts a search. */
  private final Map<Boolean, TunedVectorReader.Tuning> tunings = new HashMap<>(2);

  private TunedVectorReader.@Nullable Tuning repeated;
  private TunedVectorReader.Tuning used = TunedVectorReader.Tuning.NONE;
  private int accuracyPercent;
  private @Nullable RowIdSet lastSet;
  private double lastShare = 1;

  TunedIndex(
      VectorReader index, float[] query, int accuracyPercent, @Nullable OperatorProfile profile) {
    this.index = index;
    this.query = query;
    this.accuracyPercent = accuracyPercent;
    this.profile = profile;
  }

  boolean isExact() {
    return accuracyPercent == EXACT;
  }

  /** Makes the next searches use an earlier tuning, or the current one for null. */
  void repeat(TunedVectorReader.@Nullable Tuning tuning) {
    repeated = tuning;
  }

  /** That of the last search. */
  TunedVectorReader.Tuning tuning() {
    return used;
  }

  /** Whether the last search would have another widening if it did not repeat one. */
  boolean isOutdated() {
    return tunings.get(lastSet != null) instanceof TunedVectorReader.Tuning now
        && now.widening() != used.widening();
  }

  @Override
  public VectorMatches best(int count, @Nullable RowIdSet rows) {
    tune(rows, 1);
    VectorMatches found = counted(index.nearest(query, count, accuracyPercent, rows));
    if (rows != null
        && rows.size() <= RowSubset.FEW
        && found.vectorsRanked() >= found.vectorsScanned()) {
      accuracyPercent = EXACT; // It has ranked all rows of the set.
    }
    return found;
  }

  @Override
  public @Nullable VectorMatches bestPassing(int count, BatchFilter test) {
    tune(null, test.share());
    return index.nearestAsking(query, count, accuracyPercent, test) instanceof VectorMatches found
        ? counted(found)
        : null;
  }

  private void tune(@Nullable RowIdSet rows, double share) {
    lastSet = rows;
    lastShare = share;
    if (index instanceof TunedVectorReader tuned) {
      TunedVectorReader.Tuning now =
          tunings.computeIfAbsent(rows != null, _ -> tuned.tuning(accuracyPercent, rows));
      used =
          repeated == null
              ? now
              : new TunedVectorReader.Tuning(
                  repeated.widening(), repeated.recurring() && now.recurring());
      tuned.use(used);
    }
  }

  private VectorMatches counted(VectorMatches matches) {
    if (profile != null) {
      profile.addVectors(matches.vectorsScanned(), matches.vectorsRanked());
    }
    return matches;
  }

  /**
   * Offers the search for k rows to the index's sample. A filter that was only asked about
   * candidates ends with its statement, so the sample gets a search for that many candidates.
   */
  void offer(int k) {
    if (index instanceof TunedVectorReader tuned) {
      tuned.offer(query, (int) Math.ceil(k / lastShare), accuracyPercent, lastSet);
    }
  }
}
