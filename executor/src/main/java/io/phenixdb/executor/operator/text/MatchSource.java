package io.phenixdb.executor.operator.text;

import io.phenixdb.executor.operator.search.FilteredRanking;
import io.phenixdb.storage.index.text.postings.TextMatches;

/** The rows that one run of a text search finds in its indexes. Confined to one thread. */
interface MatchSource extends FilteredRanking.Index<TextMatches> {
  /** All rows that the indexes find, in any order. */
  TextMatches all();

  /** The best rows that pass the filter of a ranking, best first. They need not all match. */
  TextMatches first(int count, FilteredRanking<TextMatches> ranking, UnmatchedRows unmatched);

  /** Whether all scores are NULL, because a weight is. */
  boolean hasNullScores();
}
