package io.phenixdb.spring.ai;

import io.phenixdb.documents.DocumentTable;
import io.phenixdb.documents.FoundDocument;
import io.phenixdb.documents.GraphExpansion;
import io.phenixdb.documents.MetadataFilter;
import io.phenixdb.documents.StoredDocument;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.EmbeddingModel;
import org.springframework.ai.embedding.EmbeddingOptions;
import org.springframework.ai.vectorstore.AbstractVectorStoreBuilder;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.filter.Filter;
import org.springframework.ai.vectorstore.observation.AbstractObservationVectorStore;
import org.springframework.ai.vectorstore.observation.VectorStoreObservationContext;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * A vector store in a {@link DocumentTable}.
 *
 * <pre>
 * VectorStore store = PhenixVectorStore.builder(dataSource, embeddingModel).table("document").build();
 * </pre>
 *
 * <p>Thread-safe. An error of the database is an {@link IllegalStateException} with the {@link
 * SQLException} as its cause.
 */
public final class PhenixVectorStore extends AbstractObservationVectorStore {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};

  private final DocumentTable documents;
  private final String table;
  private final boolean hybrid;

  private PhenixVectorStore(Builder builder) {
    super(builder);
    this.table = builder.table;
    String language = builder.language;
    this.hybrid = language != null;
    this.documents = new DocumentTable(DatabaseWork.connections(builder.source), table);
    DatabaseWork.run(() -> {
      documents.create(embeddingModel.dimensions());
      if (language != null) {
        documents.indexWords(language);
      }
      return table;
    });
  }

  /** Starts a store whose table is created when it is missing. */
  public static Builder builder(DataSource source, EmbeddingModel model) {
    return new Builder(source, model);
  }

  /** What a store is made of. */
  public static final class Builder extends AbstractVectorStoreBuilder<Builder> {
    private final DataSource source;
    private String table = "document";
    private @Nullable String language;

    private Builder(DataSource source, EmbeddingModel model) {
      super(model);
      this.source = source;
    }

    /** The table's name, {@code document} unless it is set. */
    public Builder table(String name) {
      this.table = name;
      return this;
    }

    /**
     * Searches by words and meaning together; scores are 1 for the first by both.
     *
     * @param ofTexts their language, such as {@code english}
     */
    public Builder hybrid(String ofTexts) {
      this.language = ofTexts;
      return this;
    }

    @Override
    public PhenixVectorStore build() {
      return new PhenixVectorStore(this);
    }
  }

  @Override
  public void doAdd(List<Document> added) {
    List<float[]> embeddings =
        embeddingModel.embed(added, EmbeddingOptions.builder().build(), batchingStrategy);
    List<StoredDocument> rows = new ArrayList<>();
    for (int i = 0; i < added.size(); i++) {
      Document document = added.get(i);
      rows.add(
          new StoredDocument(
              document.getId(),
              embeddings.get(i),
              document.getText(),
              JSON.writeValueAsString(document.getMetadata())));
    }
    DatabaseWork.run(() -> {
      documents.put(rows);
      return rows;
    });
  }

  @Override
  public void doDelete(List<String> ids) {
    DatabaseWork.run(() -> {
      documents.remove(ids);
      return ids;
    });
  }

  @Override
  protected void doDelete(Filter.Expression filter) {
    DatabaseWork.run(() -> {
      documents.removeWhere(Filters.toSql(filter));
      return filter;
    });
  }

  @Override
  public List<Document> doSimilaritySearch(SearchRequest request) {
    MetadataFilter filter = filter(request);
    float[] meaning = embeddingModel.embed(request.getQuery());
    double least = request.getSimilarityThreshold();
    return DatabaseWork.run(() ->
        hybrid
            ? documents
                .searchHybrid(request.getQuery(), meaning, request.getTopK(), least, filter)
                .stream()
                .map(ranked -> document(ranked.found(), ranked.score()))
                .toList()
            : documents.search(meaning, request.getTopK(), farthest(request), filter).stream()
                .map(found -> document(found, 1 - found.distance())) // the cosine similarity
                .toList());
  }

  String tableName() {
    return documents.simpleName();
  }

  List<Document> searchGraph(SearchRequest request, GraphExpansion expansion) {
    float[] meaning = embeddingModel.embed(request.getQuery());
    return DatabaseWork.run(() ->
        documents
            .searchGraph(meaning, expansion, request.getTopK(), farthest(request), filter(request))
            .stream()
            .map(found -> document(found, 1 - found.distance()))
            .toList());
  }

  private static @Nullable MetadataFilter filter(SearchRequest request) {
    Filter.@Nullable Expression given = request.getFilterExpression();
    return given == null ? null : Filters.toSql(given);
  }

  private static double farthest(SearchRequest request) {
    double least = request.getSimilarityThreshold();
    return least == SearchRequest.SIMILARITY_THRESHOLD_ACCEPT_ALL ? 2 : 1 - least;
  }

  private static Document document(FoundDocument found, double score) {
    StoredDocument row = found.document();
    Map<String, Object> metadata = JSON.readValue(row.metadata(), OBJECT);
    metadata.put("distance", found.distance());
    return Document.builder().id(row.id()).text(row.text()).metadata(metadata).score(score).build();
  }

  @Override
  public VectorStoreObservationContext.Builder createObservationContextBuilder(String operation) {
    return VectorStoreObservationContext.builder("phenixdb", operation)
        .collectionName(table)
        .dimensions(embeddingModel.dimensions())
        .similarityMetric("cosine");
  }
}
