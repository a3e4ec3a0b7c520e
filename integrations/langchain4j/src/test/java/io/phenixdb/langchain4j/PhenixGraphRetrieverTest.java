package io.phenixdb.langchain4j;

import static dev.langchain4j.store.embedding.filter.MetadataFilterBuilder.metadataKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.model.output.Response;
import dev.langchain4j.rag.content.Content;
import dev.langchain4j.rag.content.ContentMetadata;
import dev.langchain4j.rag.query.Query;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import io.phenixdb.jdbc.PhenixDataSource;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class PhenixGraphRetrieverTest {
  /** In the order of their distances from the question. */
  private static final List<String> CHUNKS =
      List.of("seed", "unrelated", "doubtful", "distant", "linked");

  private static final EmbeddingModel MODEL =
      new EmbeddingModel() {
        @Override
        public Response<Embedding> embed(String text) {
          return Response.from(Embedding.from(new float[] {1, 0}));
        }
      };

  private static PhenixEmbeddingStore load(TestDatabase database) throws SQLException {
    var store = PhenixEmbeddingStore.open(new PhenixDataSource(database.url()), "chunk", 2);
    store.addAll(
        CHUNKS,
        IntStream.range(0, CHUNKS.size())
            .mapToObj(i -> Embedding.from(new float[] {1, i}))
            .toList(),
        CHUNKS.stream()
            .map(text -> TextSegment.from(text, Metadata.from(Map.of("length", text.length()))))
            .toList());
    database.execute(
        "CREATE TABLE entity (name VARCHAR PRIMARY KEY)",
        "CREATE TABLE mention (chunk VARCHAR REFERENCES chunk, entity VARCHAR REFERENCES entity, confidence DOUBLE)",
        "CREATE PROPERTY GRAPH knowledge VERTEX TABLES (chunk LABEL chunk LABEL passage, entity) EDGE TABLES (mention SOURCE chunk DESTINATION entity)",
        "INSERT INTO entity VALUES ('x'), ('y')",
        "INSERT INTO mention VALUES ('seed', 'x', 1), ('linked', 'x', 0.9), ('doubtful', 'x', 0.2),"
            + " ('linked', 'y', 1), ('distant', 'y', 1)");
    return store;
  }

  private static List<Content> retrieve(
      PhenixEmbeddingStore store, UnaryOperator<PhenixGraphRetriever.Builder> options) {
    return options
        .apply(PhenixGraphRetriever.builder(store, MODEL, "knowledge").seeds(1))
        .build()
        .retrieve(Query.from("question"));
  }

  private static List<String> texts(
      PhenixEmbeddingStore store, UnaryOperator<PhenixGraphRetriever.Builder> options) {
    return retrieve(store, options).stream().map(content -> content.textSegment().text()).toList();
  }

  @ParameterizedTest
  @EnumSource
  void aRowThatSqlHasStoredWithoutMetadataIsReturned(Placement placement) throws SQLException {
    try (TestDatabase database = placement.open()) {
      PhenixEmbeddingStore store = load(database);
      database.execute("UPDATE chunk SET metadata = NULL");
      assertEquals(List.of("seed", "doubtful", "linked"), texts(store, options -> options));
    }
  }

  @ParameterizedTest
  @EnumSource
  void connectedSegmentsAreReturnedNearestFirst(Placement placement) throws SQLException {
    try (TestDatabase database = placement.open()) {
      PhenixEmbeddingStore store = load(database);
      assertEquals(List.of("seed", "doubtful", "linked"), texts(store, options -> options));
      assertEquals(
          List.of("seed", "linked"),
          texts(store, options -> options.edgeCondition("e.confidence >= ?", 0.5)));
      assertEquals(
          List.of("seed", "doubtful", "distant", "linked"),
          texts(store, options -> options.hops(4).label("passage")));
      assertEquals(
          List.of("seed", "unrelated", "doubtful"),
          texts(store, options -> options.seeds(2).maxResults(3)));
      assertEquals(
          List.of("doubtful", "linked"),
          texts(
              store,
              options ->
                  options
                      .edgeCondition("e.confidence > ?", 0.1)
                      .filter(
                          metadataKey("length")
                              .isEqualTo(8)
                              .or(metadataKey("length").isEqualTo(6)))));
      assertEquals(
          Map.of(ContentMetadata.SCORE, 1.0, ContentMetadata.EMBEDDING_ID, "seed"),
          retrieve(store, options -> options).get(0).metadata());

      String message =
          assertThrows(
                  PhenixStoreException.class, () -> texts(store, options -> options.label("none")))
              .getMessage();
      assertTrue(message.contains("42704"), message);
      assertThrows(
          IllegalArgumentException.class,
          () -> texts(store, options -> options.label("two words")));
      assertThrows(IllegalArgumentException.class, () -> texts(store, options -> options.hops(0)));
    }
  }
}
