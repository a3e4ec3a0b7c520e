package io.phenixdb.storage.shard;

import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.BatchFilter;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Searches the full-text index of each shard with the word weights of all shards together. */
final class ShardedTextReader implements TextReader {
  private final int[] shards;
  private final List<TextReader> readers;
  private final ShardFilters filters = new ShardFilters();

  ShardedTextReader(int[] shards, IntFunction<TextReader> open) {
    this.shards = shards;
    this.readers = Arrays.stream(shards).mapToObj(open).toList();
  }

  @Override
  public CorpusStatistics statistics() {
    return CorpusStatistics.sum(readers.stream().map(TextReader::statistics).toList());
  }

  @Override
  public CorpusStatistics statisticsFor(QueryText text) {
    return CorpusStatistics.sum(
        readers.stream().map(reader -> reader.statisticsFor(text)).toList());
  }

  @Override
  public Prepared prepare(QueryText text, CorpusStatistics corpus) {
    return readers.getFirst().prepare(text, corpus);
  }

  @Override
  public TextMatches best(Prepared query, int limit, @Nullable RowIdSet filter) {
    BestRows found = new BestRows();
    for (int i = 0; i < shards.length; i++) {
      found.add(shards[i], readers.get(i).best(query, limit, filters.on(shards[i], filter)));
    }
    return found.highest(limit);
  }

  @Override
  public @Nullable TextMatches bestAsking(Prepared query, int limit, BatchFilter filter) {
    BestRows found = new BestRows();
    for (int i = 0; i < shards.length; i++) {
      TextMatches matches =
          readers.get(i).bestAsking(query, limit, ShardFilters.on(shards[i], filter));
      if (matches == null) {
        return null;
      }
      found.add(shards[i], matches);
    }
    return found.highest(limit);
  }

  @Override
  public TextMatches all(Prepared query) {
    BestRows found = new BestRows();
    for (int i = 0; i < shards.length; i++) {
      found.add(shards[i], readers.get(i).all(query));
    }
    return found.highest(Integer.MAX_VALUE);
  }
}
