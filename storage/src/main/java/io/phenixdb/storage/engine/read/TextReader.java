package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.index.text.QueryReader;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextQuery;
import io.phenixdb.storage.index.text.TextScorer;
import io.phenixdb.storage.index.text.postings.ScoredList;
import io.phenixdb.storage.index.text.postings.ScoredRows;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.index.vector.RowFilter;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A full-text index as one transaction sees it: the index's rows that are visible, and the
 * transaction's own, which are scored one by one. Own rows have negative ids.
 */
public interface TextReader {
  /** Candidates about which a filter is asked before it is evaluated on all rows. */
  int MAX_CANDIDATES = 4_096;

  /**
   * A query with the current weights of its terms, so that all its users get the same scores.
   *
   * @param scorer puts the query to single texts
   */
  record Prepared(TextQuery query, QueryWeights weights, TextScorer scorer) {
    /** Parses a query, and weighs its terms. */
    public static Prepared of(QueryText text, TextAnalyzer analyzer, CorpusStatistics corpus) {
      TextQuery query = QueryReader.read(text, analyzer);
      QueryWeights weights = corpus.weights(query);
      return new Prepared(query, weights, new TextScorer(query, analyzer, weights));
    }

    /** The same query with the weights of other texts. */
    public Prepared among(CorpusStatistics corpus) {
      QueryWeights others = corpus.weights(query);
      return new Prepared(query, others, new TextScorer(query, scorer.analyzer(), others));
    }

    /** The same query for the analyzer of its index. Only the language crosses the network. */
    public Prepared analyzedBy(TextAnalyzer analyzer) {
      return new Prepared(query, weights, new TextScorer(query, analyzer, weights));
    }
  }

  /**
   * Prepares a query.
   *
   * @throws io.phenixdb.storage.error.DatabaseException as {@link QueryReader} says
   */
  default Prepared prepare(QueryText text) {
    return prepare(text, statisticsFor(text));
  }

  /** Prepares a query with the weights of other texts, such as those of all shards. */
  Prepared prepare(QueryText text, CorpusStatistics corpus);

  /** The statistics of the indexed texts at this moment. */
  CorpusStatistics statistics();

  /**
   * The statistics for one query, which are those of its tenants if it names any. Another node
   * sends the counts of its words along.
   */
  CorpusStatistics statisticsFor(QueryText text);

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

  /**
   * Lists whose scores add up to those of a query.
   *
   * @param visible tells which of their rows the transaction sees; null if it sees all
   */
  record Lists(List<ScoredList> lists, @Nullable RowFilter visible) {}

  /** The matches of a query as lists, for a ranking over several indexes. */
  default Lists lists(Prepared query) {
    return new Lists(List.of(new ScoredRows(all(query))), null);
  }

  /**
   * The best rows of a ranking that pass a filter, which is asked about ever more candidates.
   *
   * @param best gives so many best rows
   * @return null if too few of the first candidates pass
   */
  static @Nullable TextMatches bestPassing(
      int limit, BatchFilter filter, IntFunction<TextMatches> best) {
    double wanted = limit / Math.max(1e-9, filter.share());
    for (long most = (long) Math.max(64, 1.5 * wanted); most <= MAX_CANDIDATES; most *= 4) {
      TextMatches candidates = best.apply((int) most);
      int[] positions = new int[candidates.count()];
      int accepted = filter.accepted(candidates.rowIds(), candidates.count(), positions);
      if (accepted >= limit || candidates.count() < most) {
        return candidates.select(positions, Math.min(accepted, limit));
      }
    }
    return null;
  }

  /** All visible rows that match. */
  TextMatches all(Prepared query);
}
