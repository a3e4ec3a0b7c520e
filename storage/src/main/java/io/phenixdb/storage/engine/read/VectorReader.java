package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.ExactAnswers;
import io.phenixdb.storage.index.vector.RowFilter;
import io.phenixdb.storage.index.vector.SearchStages;
import io.phenixdb.storage.index.vector.VectorMatches;
import io.phenixdb.storage.runtime.protocol.MethodId;
import org.jspecify.annotations.Nullable;

/**
 * A vector index as one transaction sees it: the index's answer filtered by visibility and merged
 * with an exact scan of the transaction's own rows. Own rows have negative ids.
 *
 * <p>A search with the same query array, accuracy and filter object as the previous one, but a
 * larger {@code k}, may resume it. The filter must then accept the same rows as before.
 */
public interface VectorReader {

  /**
   * The {@code k} nearest visible rows, fewer only when fewer exist.
   *
   * @param query {@code dimension} finite components
   * @param accuracyPercent recall to aim for, 1 to 99, 100 = exact, 0 = the index's own target
   * @param filter rows that count, or null for all
   */
  @MethodId(45571586)
  VectorMatches nearest(float[] query, int k, int accuracyPercent, @Nullable RowIdSet filter);

  /**
   * The same with a filter that is asked about candidates, for one that has not been put to all
   * rows.
   *
   * @param accuracyPercent as there
   * @return null if the filter should be evaluated on all rows first, because it accepts few near
   *     the query
   */
  @MethodId(551658440)
  @Nullable VectorMatches nearestAsking(
      float[] query, int k, int accuracyPercent, BatchFilter filter);

  /**
   * The recall of one search: the share of the {@code k} nearest visible rows that the index finds
   * at its own target, 1 where there are no rows. Of equally distant rows each will do.
   */
  @MethodId(814744343)
  default double recall(float[] query, int k) {
    return ExactAnswers.recall(
        nearest(query, k, 100, null),
        SearchStages.search(k, rows -> nearest(query, rows, 0, null)),
        RowFilter.ALL);
  }

  /** All visible rows at a distance of at most {@code radius}, exact. */
  @MethodId(1897027428)
  VectorMatches within(float[] query, double radius, @Nullable RowIdSet filter);
}
