package io.phenixdb.langchain4j;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.internal.ValidationUtils;
import dev.langchain4j.store.embedding.EmbeddingMatch;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest;
import dev.langchain4j.store.embedding.EmbeddingSearchResult;
import dev.langchain4j.store.embedding.EmbeddingStore;
import dev.langchain4j.store.embedding.RelevanceScore;
import dev.langchain4j.store.embedding.filter.Filter;
import io.phenixdb.documents.Connections;
import io.phenixdb.documents.DocumentTable;
import io.phenixdb.documents.FoundDocument;
import io.phenixdb.documents.GraphExpansion;
import io.phenixdb.documents.MetadataFilter;
import io.phenixdb.documents.StoredDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * An embedding store in a {@link DocumentTable}.
 *
 * <pre>
 * var store = PhenixEmbeddingStore.open(dataSource, "segment", 384);
 * </pre>
 *
 * <p>Thread-safe. An error of the database is a {@link PhenixStoreException}.
 */
public final class PhenixEmbeddingStore implements EmbeddingStore<TextSegment> {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};

  private final DocumentTable table;
  private final boolean hybrid;

  private PhenixEmbeddingStore(DocumentTable table, boolean hybrid) {
    this.hybrid = hybrid;
    this.table = table;
  }

  /** A store in a table, which is created when it is missing. */
  public static PhenixEmbeddingStore open(DataSource source, String table, int dimension) {
    DocumentTable documents = new DocumentTable(Connections.of(source), table);
    return PhenixStoreException.run(() -> {
      documents.create(dimension);
      return new PhenixEmbeddingStore(documents, false);
    });
  }

  /**
   * The same store, searched by words and meaning together where a request has its query as a text;
   * scores are 1 for the first by both. The table gets a full-text index when it has none.
   *
   * @param language of the texts, such as {@code english}
   */
  public PhenixEmbeddingStore hybrid(String language) {
    return PhenixStoreException.run(() -> {
      table.indexWords(language);
      return new PhenixEmbeddingStore(table, true);
    });
  }

  @Override
  public String add(Embedding embedding) {
    return addAll(List.of(embedding)).get(0);
  }

  @Override
  public void add(String id, Embedding embedding) {
    put(List.of(id), List.of(embedding), null);
  }

  @Override
  public String add(Embedding embedding, TextSegment segment) {
    return addAll(List.of(embedding), List.of(segment)).get(0);
  }

  @Override
  public List<String> addAll(List<Embedding> embeddings) {
    List<String> ids = embeddings.stream().map(e -> UUID.randomUUID().toString()).toList();
    put(ids, embeddings, null);
    return ids;
  }

  @Override
  public void addAll(
      @Nullable List<String> ids,
      @Nullable List<Embedding> embeddings,
      @Nullable List<TextSegment> segments) {
    put(
        Objects.requireNonNullElse(ids, List.of()),
        Objects.requireNonNullElse(embeddings, List.of()),
        segments);
  }

  private void put(
      List<String> ids, List<Embedding> embeddings, @Nullable List<TextSegment> segments) {
    requireSameSize("ids", ids, "embeddings", embeddings);
    if (segments != null) {
      requireSameSize("embeddings", embeddings, "embedded", segments);
    }
    List<StoredDocument> documents = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      TextSegment segment = segments == null ? null : segments.get(i);
      documents.add(
          new StoredDocument(
              ids.get(i),
              embeddings.get(i).vector(),
              segment == null ? null : segment.text(),
              segment == null ? "{}" : json(segment.metadata())));
    }
    PhenixStoreException.run(() -> {
      table.put(documents);
      return documents;
    });
  }

  /** The wording is part of LangChain4j's contract for stores. */
  private static void requireSameSize(String name, List<?> list, String otherName, List<?> other) {
    if (list.size() != other.size()) {
      throw new IllegalArgumentException(
          "%s size (%s) is not equal to %s size (%s)"
              .formatted(name, list.size(), otherName, other.size()));
    }
  }

  @Override
  public void removeAll(@Nullable Collection<String> ids) {
    if (ids == null || ids.isEmpty()) {
      return;
    }
    PhenixStoreException.run(() -> {
      table.remove(ids);
      return ids;
    });
  }

  @Override
  public void removeAll(Filter filter) {
    removeWhere(Filters.toSql(ValidationUtils.ensureNotNull(filter, "filter")));
  }

  @Override
  public void removeAll() {
    removeWhere(null);
  }

  private void removeWhere(@Nullable MetadataFilter filter) {
    PhenixStoreException.run(() -> {
      table.removeWhere(filter);
      return table;
    });
  }

  @Override
  public EmbeddingSearchResult<TextSegment> search(EmbeddingSearchRequest request) {
    MetadataFilter filter = request.filter() == null ? null : Filters.toSql(request.filter());
    float[] meaning = request.queryEmbedding().vector();
    int count = request.maxResults();
    return new EmbeddingSearchResult<>(
        PhenixStoreException.run(() ->
            hybrid && request.query() != null
                ? table
                    .searchHybrid(request.query(), meaning, count, request.minScore(), filter)
                    .stream()
                    .map(ranked -> match(ranked.found(), ranked.score()))
                    .toList()
                : table.search(meaning, count, 2 * (1 - request.minScore()), filter).stream()
                    .map(PhenixEmbeddingStore::match)
                    .toList()));
  }

  String tableName() {
    return table.simpleName();
  }

  List<EmbeddingMatch<TextSegment>> searchGraph(
      float[] meaning, GraphExpansion expansion, int count, @Nullable MetadataFilter filter) {
    return PhenixStoreException.run(() ->
        table.searchGraph(meaning, expansion, count, Double.POSITIVE_INFINITY, filter).stream()
            .map(PhenixEmbeddingStore::match)
            .toList());
  }

  private static EmbeddingMatch<TextSegment> match(FoundDocument found) {
    return match(found, RelevanceScore.fromCosineSimilarity(1 - found.distance()));
  }

  private static EmbeddingMatch<TextSegment> match(FoundDocument found, double score) {
    StoredDocument document = found.document();
    String text = document.text();
    return new EmbeddingMatch<>(
        score,
        document.id(),
        Embedding.from(document.embedding()),
        text == null ? null : TextSegment.from(text, metadata(document.metadata())));
  }

  private static String json(Metadata metadata) {
    try {
      return JSON.writeValueAsString(metadata.toMap());
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("metadata that is no JSON", e);
    }
  }

  private static Metadata metadata(String json) {
    try {
      return Metadata.from(JSON.readValue(json, OBJECT));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("metadata that is no JSON object: " + json, e);
    }
  }
}
