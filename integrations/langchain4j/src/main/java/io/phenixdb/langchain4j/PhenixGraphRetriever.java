package io.phenixdb.langchain4j;

import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.rag.content.Content;
import dev.langchain4j.rag.content.ContentMetadata;
import dev.langchain4j.rag.content.retriever.ContentRetriever;
import dev.langchain4j.rag.query.Query;
import dev.langchain4j.store.embedding.filter.Filter;
import io.phenixdb.documents.GraphExpansion;
import io.phenixdb.documents.MetadataFilter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * GraphRAG in one SQL statement: finds the nearest segments of a store, follows the edges of a
 * property graph from them, and returns the nearest of all the segments reached.
 *
 * <pre>
 * ContentRetriever retriever = PhenixGraphRetriever.builder(store, model, "knowledge")
 *     .edgeCondition("e.confidence >= ?", 0.5)
 *     .build();
 * </pre>
 *
 * <p>The store's table must be a vertex table of the graph, with all columns as properties.
 * Embeddings without a segment are not returned. Thread-safe. An error of the database is a {@link
 * PhenixStoreException}.
 */
public final class PhenixGraphRetriever implements ContentRetriever {
  private final PhenixEmbeddingStore store;
  private final EmbeddingModel model;
  private final GraphExpansion expansion;
  private final int maxResults;
  private final @Nullable MetadataFilter filter;

  private PhenixGraphRetriever(Builder builder) {
    this.store = builder.store;
    this.model = builder.model;
    this.expansion =
        new GraphExpansion(
            builder.graph,
            builder.label,
            builder.seeds,
            builder.hops,
            builder.edgeCondition,
            builder.parameters);
    this.maxResults = builder.maxResults;
    this.filter = builder.filter;
  }

  /** Starts a retriever. The model must be the one that embedded the store's segments. */
  public static Builder builder(PhenixEmbeddingStore store, EmbeddingModel model, String graph) {
    return new Builder(store, model, graph);
  }

  @Override
  public List<Content> retrieve(Query query) {
    float[] meaning = model.embed(query.text()).content().vector();
    return store.searchGraph(meaning, expansion, maxResults, filter).stream()
        .filter(match -> match.embedded() != null)
        .map(match ->
            Content.from(
                match.embedded(),
                Map.of(
                    ContentMetadata.SCORE,
                    match.score(),
                    ContentMetadata.EMBEDDING_ID,
                    match.embeddingId())))
        .toList();
  }

  /** The options of a retriever. */
  public static final class Builder {
    private final PhenixEmbeddingStore store;
    private final EmbeddingModel model;
    private final String graph;
    private String label;
    private int seeds = GraphExpansion.DEFAULT_SEEDS;
    private int hops = GraphExpansion.DEFAULT_HOPS;
    private String edgeCondition = "TRUE";
    private List<Object> parameters = List.of();
    private int maxResults = 10;
    private @Nullable MetadataFilter filter;

    private Builder(PhenixEmbeddingStore store, EmbeddingModel model, String graph) {
      this.store = store;
      this.model = model;
      this.graph = graph;
      this.label = store.tableName();
    }

    /** The label of the store's table in the graph. The default is the table's name. */
    public Builder label(String name) {
      this.label = name;
      return this;
    }

    /** The number of nearest segments to start from. The default is 3. */
    public Builder seeds(int count) {
      this.seeds = count;
      return this;
    }

    /** The most edges to follow, in either direction. The default is 2. */
    public Builder hops(int count) {
      this.hops = count;
      return this;
    }

    /**
     * Follows only the edges that satisfy a condition, such as {@code e.confidence >= ?}.
     *
     * @param sql becomes part of the statement, so pass untrusted values as parameters
     */
    public Builder edgeCondition(String sql, Object... values) {
      this.edgeCondition = sql;
      this.parameters = List.of(values);
      return this;
    }

    /** The most segments to return, seeds included. The default is 10. */
    public Builder maxResults(int count) {
      if (count < 1) {
        throw new IllegalArgumentException("maxResults must be at least 1, not " + count);
      }
      this.maxResults = count;
      return this;
    }

    /** A condition on the metadata of the seeds and of the results. */
    public Builder filter(Filter condition) {
      this.filter = Filters.toSql(condition);
      return this;
    }

    /** The retriever. The graph need not exist until the first query. */
    public PhenixGraphRetriever build() {
      return new PhenixGraphRetriever(this);
    }
  }
}
