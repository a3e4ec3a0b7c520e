package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.TextQueries;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.engine.read.TextReader;
import io.phenixdb.storage.index.text.QueryReader;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextQuery;
import io.phenixdb.storage.index.text.TextScorer;
import io.phenixdb.storage.runtime.protocol.NotSent;
import io.phenixdb.storage.runtime.protocol.WireName;
import org.jspecify.annotations.Nullable;

/**
 * The query of a fragment's text search, with the weights of its terms in all shards.
 *
 * @param prepared null on other nodes than the coordinator
 */
@WireName("WeightedQuery")
record WeightedQuery(
    long indexId,
    QueryText text,
    QueryWeights.Values weights,
    @NotSent TextReader.@Nullable Prepared prepared)
    implements FragmentCodecs.Value {
  /** Makes the search use these weights instead of those of its shard. */
  void install(ExecutionContext context) {
    TextQueries.of(context)
        .adopt(indexId, text, prepared != null ? prepared : parse(context.transaction().catalog()));
  }

  private TextReader.Prepared parse(Catalog catalog) {
    TextAnalyzer analyzer = TextQueries.index(indexId, catalog).analyzer();
    TextQuery query = QueryReader.read(text, analyzer);
    QueryWeights given = new QueryWeights(weights);
    return new TextReader.Prepared(query, given, new TextScorer(query, analyzer, given));
  }
}
