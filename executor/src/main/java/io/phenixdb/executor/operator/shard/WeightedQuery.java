package io.phenixdb.executor.operator.shard;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.TextQueries;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.runtime.protocol.WireName;

/** The query of a fragment's text search, with the weights of its terms in all shards. */
@WireName("WeightedQuery")
record WeightedQuery(long indexId, QueryText text, QueryWeights.Values weights)
    implements FragmentCodecs.Value {
  /** Makes the search use these weights instead of those of its shard. */
  void install(ExecutionContext context) {
    TextQueries.of(context)
        .adopt(indexId, text, new QueryWeights(weights), context.transaction().catalog());
  }
}
