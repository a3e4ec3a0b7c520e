package io.phenixdb.storage.index.text;

import java.util.List;

/**
 * The corpus statistics from which term weights are computed.
 *
 * @param texts how many there are
 * @param words how many words they have in all
 */
public record CorpusStatistics(long texts, long words, QueryWeights.Counts counts) {
  /** The statistics of several sets of texts together. */
  public static CorpusStatistics sum(List<CorpusStatistics> parts) {
    return new CorpusStatistics(
        parts.stream().mapToLong(CorpusStatistics::texts).sum(),
        parts.stream().mapToLong(CorpusStatistics::words).sum(),
        new QueryWeights.Counts() {
          @Override
          public long textsWith(String word) {
            return parts.stream().mapToLong(part -> part.counts().textsWith(word)).sum();
          }

          @Override
          public long textsWith(Spellings spellings) {
            return parts.stream().mapToLong(part -> part.counts().textsWith(spellings)).sum();
          }
        });
  }

  /** The weights of a query among these texts. */
  public QueryWeights weights(TextQuery query) {
    return QueryWeights.of(query, texts, words, counts);
  }
}
