package io.phenixdb.executor.operator.text;

import io.phenixdb.executor.operator.search.FilteredRanking;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.BatchFilter;
import org.jspecify.annotations.Nullable;

/**
 * The matches of one query.
 *
 * @param matchesOnly whether rows that do not match are left out where a limit is not met
 */
record SingleMatch(TextReader index, TextReader.Prepared query, boolean matchesOnly)
    implements MatchSource {
  @Override
  public TextMatches all() {
    return index.all(query);
  }

  @Override
  public TextMatches best(int count, @Nullable RowIdSet rows) {
    return index.best(query, count, rows);
  }

  @Override
  public @Nullable TextMatches bestPassing(int count, BatchFilter test) {
    return index.bestAsking(query, count, test);
  }

  @Override
  public TextMatches first(
      int count, FilteredRanking<TextMatches> ranking, UnmatchedRows unmatched) {
    TextMatches best = ranking.best(count);
    return matchesOnly || best.count() >= count
        ? best
        : UnmatchedRows.merged(
            best, unmatched.first(count - best.count(), best, ranking.rows()), 0, count);
  }

  @Override
  public boolean hasNullScores() {
    return false;
  }
}
