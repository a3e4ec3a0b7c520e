package io.phenixdb.spring.ai;

import io.phenixdb.documents.GraphExpansion;
import java.util.List;
import org.springframework.ai.document.Document;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.VectorStoreRetriever;

/**
 * GraphRAG in one SQL statement: finds the nearest documents of a store, follows the edges of a
 * property graph from them, and returns the nearest of all the documents reached.
 *
 * <pre>
 * VectorStoreRetriever retriever = PhenixGraphRetriever.builder(store, "knowledge")
 *     .edgeCondition("e.confidence >= ?", 0.5)
 *     .build();
 * </pre>
 *
 * <p>The store's table must be a vertex table of the graph, with all columns as properties. A
 * request's filter applies to the seeds and to the results. Its {@code topK} counts the seeds too.
 *
 * <p>Thread-safe. Errors are as in {@link PhenixVectorStore}.
 */
public final class PhenixGraphRetriever implements VectorStoreRetriever {
  private final PhenixVectorStore store;
  private final GraphExpansion expansion;

  private PhenixGraphRetriever(Builder builder) {
    this.store = builder.store;
    this.expansion =
        new GraphExpansion(
            builder.graph,
            builder.label,
            builder.seeds,
            builder.hops,
            builder.edgeCondition,
            builder.parameters);
  }

  /** Starts a retriever that uses the store's embedding model. */
  public static Builder builder(PhenixVectorStore store, String graph) {
    return new Builder(store, graph);
  }

  @Override
  public List<Document> similaritySearch(SearchRequest request) {
    return store.searchGraph(request, expansion);
  }

  /** The options of a retriever. */
  public static final class Builder {
    private final PhenixVectorStore store;
    private final String graph;
    private String label;
    private int seeds = GraphExpansion.DEFAULT_SEEDS;
    private int hops = GraphExpansion.DEFAULT_HOPS;
    private String edgeCondition = "TRUE";
    private List<Object> parameters = List.of();

    private Builder(PhenixVectorStore store, String graph) {
      this.store = store;
      this.graph = graph;
      this.label = store.tableName();
    }

    /** The label of the store's table in the graph. The default is the table's name. */
    public Builder label(String name) {
      this.label = name;
      return this;
    }

    /** The number of nearest documents to start from. The default is 3. */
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

    /** The retriever. The graph need not exist until the first search. */
    public PhenixGraphRetriever build() {
      return new PhenixGraphRetriever(this);
    }
  }
}
