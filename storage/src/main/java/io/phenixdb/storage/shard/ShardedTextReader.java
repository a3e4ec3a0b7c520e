package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.CorpusStatistics;
import io.phenixdb.storage.index.text.QueryReader;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.postings.TextMatches;
import io.phenixdb.storage.index.vector.BatchFilter;
import io.phenixdb.storage.transaction.BranchlessReads;
import io.phenixdb.storage.transaction.SnapshotRead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Searches the full-text index of each shard with the word weights of all shards together. */
final class ShardedTextReader implements TextReader {
  private final TextIndexDefinition index;
  private final int[] shards;
  private final IntFunction<TextReader> open;
  private final BranchlessReads branchless;
  private final Map<Integer, TextReader> readers = new ConcurrentHashMap<>();
  private final ShardFilters filters = new ShardFilters();

  ShardedTextReader(
      TextIndexDefinition index,
      int[] shards,
      IntFunction<TextReader> open,
      BranchlessReads branchless) {
    this.index = index;
    this.shards = shards;
    this.open = open;
    this.branchless = branchless;
  }

  private TextReader on(int shard) {
    return readers.computeIfAbsent(shard, open::apply);
  }

  @Override
  public CorpusStatistics statistics() {
    return CorpusStatistics.sum(
        Arrays.stream(shards).mapToObj(shard -> on(shard).statistics()).toList());
  }

  @Override
  public CorpusStatistics statisticsFor(QueryText text) {
    if (text.tenants() instanceof QueryText.Tenants tenants) {
      return CorpusStatistics.sum(
          Arrays.stream(shards)
              .mapToObj(shard -> on(shard).statisticsFor(text.among(partOf(shard, tenants))))
              .toList());
    }
    List<String> words = QueryWeights.wordsOf(QueryReader.read(text, index.analyzer()));
    List<SnapshotRead.@Nullable Answer> answers =
        branchless.read(
            Arrays.stream(shards)
                .<SnapshotRead>mapToObj(
                    shard -> new SnapshotRead.WordCounts(shard, index.tableId(), index.id(), words))
                .toList());
    List<CorpusStatistics> parts = new ArrayList<>();
    for (int i = 0; i < shards.length; i++) {
      parts.add(
          answers.get(i) instanceof SnapshotRead.Answer answer
              ? counted(shards[i], words, answer.numbers())
              : on(shards[i]).statisticsFor(text));
    }
    return CorpusStatistics.sum(parts);
  }

  private static QueryText.Tenants partOf(int shard, QueryText.Tenants tenants) {
    return tenants.rowIds() instanceof long[] all
        ? new QueryText.Tenants(
            tenants.columnId(),
            tenants.names(),
            Arrays.stream(all)
                .filter(rowId -> ShardRowIds.shard(rowId) == shard)
                .map(ShardRowIds::local)
                .toArray())
        : tenants;
  }

  private CorpusStatistics counted(int shard, List<String> words, long[] numbers) {
    Map<String, Long> counts = new HashMap<>();
    for (int i = 0; i < words.size(); i++) {
      counts.put(words.get(i), numbers[2 + i]);
    }
    return new CorpusStatistics(
        numbers[0],
        numbers[1],
        QueryWeights.Counts.known(counts, () -> on(shard).statistics().counts()));
  }

  @Override
  public Prepared prepare(QueryText text, CorpusStatistics corpus) {
    return Prepared.of(text, index.analyzer(), corpus);
  }

  @Override
  public TextMatches best(Prepared query, int limit, @Nullable RowIdSet filter) {
    BestRows found = new BestRows();
    for (int shard : shards) {
      found.add(shard, on(shard).best(query, limit, filters.on(shard, filter)));
    }
    return found.highest(limit);
  }

  @Override
  public @Nullable TextMatches bestAsking(Prepared query, int limit, BatchFilter filter) {
    BestRows found = new BestRows();
    for (int shard : shards) {
      TextMatches matches = on(shard).bestAsking(query, limit, ShardFilters.on(shard, filter));
      if (matches == null) {
        return null;
      }
      found.add(shard, matches);
    }
    return found.highest(limit);
  }

  @Override
  public TextMatches all(Prepared query) {
    BestRows found = new BestRows();
    for (int shard : shards) {
      found.add(shard, on(shard).all(query));
    }
    return found.highest(Integer.MAX_VALUE);
  }
}
