package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.TextQuery;
import io.phenixdb.storage.index.text.TextScorer;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.BatchFilter;
import org.jspecify.annotations.Nullable;

/**
 * A full-text index as one transaction sees it: the index's rows that are visible, and the
 * transaction's own, which are scored one by one. Own rows have negative ids.
 */
public interface TextReader {

  /**
   * A query with the current weights of its terms, so that all its users get the same scores.
   *
   * @param scorer puts the query to single texts
   */
  record Prepared(TextQuery query, QueryWeights weights, TextScorer scorer) {}

  /**
   * Prepares a query.
   *
   * @throws io.phenixdb.storage.error.DatabaseException as {@link
   *     io.phenixdb.storage.index.text.QueryReader} says
   */
  default Prepared prepare(QueryText text) {
    return prepare(text, statistics());
  }

  /** Prepares a query with the weights of other texts, such as those of all shards. */
  Prepared prepare(QueryText text, CorpusStatistics corpus);

  /** The statistics of the indexed texts at this moment. */
  CorpusStatistics statistics();

  /**
   * The visible rows that match best, best first, fewer only when fewer match.
   *
   * @param filter rows that count, or null for all
   */
  TextMatches best(Prepared query, int limit, @Nullable RowIdSet filter);

  /**
   * The same with a filter that is asked about candidates.
   *
   * @return null if the filter should be evaluated on all rows first, because it accepts few of the
   *     best matches
   */
  @Nullable TextMatches bestAsking(Prepared query, int limit, BatchFilter filter);

  /** All visible rows that match. */
  TextMatches all(Prepared query);
}
