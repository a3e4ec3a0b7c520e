package io.phenixdb.spring.ai;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import io.phenixdb.jdbc.PhenixDataSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.Embedding;
import org.springframework.ai.embedding.EmbeddingModel;
import org.springframework.ai.embedding.EmbeddingRequest;
import org.springframework.ai.embedding.EmbeddingResponse;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.VectorStore;

class PhenixVectorStoreTest {
  /** Counts the letters of a text: near texts have near counts. */
  static final class LetterCounts implements EmbeddingModel {
    @Override
    public EmbeddingResponse call(EmbeddingRequest request) {
      List<Embedding> embeddings = new ArrayList<>();
      for (String text : request.getInstructions()) {
        float[] counts = new float[27];
        text.toLowerCase().chars().forEach(c -> counts[Character.isLetter(c) ? c - 'a' : 26]++);
        embeddings.add(new Embedding(counts, embeddings.size()));
      }
      return new EmbeddingResponse(embeddings);
    }

    @Override
    public float[] embed(Document document) {
      return embed(String.valueOf(document.getText()));
    }
  }

  private static List<String> found(VectorStore store, String filter) {
    return store
        .similaritySearch(
            SearchRequest.builder().query("graph").topK(9).filterExpression(filter).build())
        .stream()
        .map(Document::getText)
        .sorted()
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void documentsAreFoundFilteredAndRemoved(Placement placement) {
    try (TestDatabase database = placement.open()) {
      VectorStore store =
          PhenixVectorStore.builder(new PhenixDataSource(database.url()), new LetterCounts())
              .table("passage")
              .build();
      store.add(
          List.of(
              new Document("1", "graphs", Map.of("year", 2020, "open", true, "country", "BG")),
              new Document("2", "vectors", Map.of("year", 2021, "open", false, "country", "NL")),
              new Document("3", "tables", Map.of("year", 2022.5, "country", "it's"))));
      List<Document> nearest =
          store.similaritySearch(SearchRequest.builder().query("graph").topK(2).build());
      assertEquals("graphs", nearest.get(0).getText());
      assertEquals(2020, nearest.get(0).getMetadata().get("year"));
      assertTrue(nearest.get(0).getScore() > nearest.get(1).getScore());
      assertEquals(
          1,
          store
              .similaritySearch(
                  SearchRequest.builder().query("graph").similarityThreshold(0.8).build())
              .size());
      Map.of(
              "country == 'BG'", List.of("graphs"),
              "country in ['BG', 'NL'] && year >= 2021", List.of("vectors"),
              "country nin ['BG', 'NL']", List.of("tables"),
              "year > 2020 || open == true", List.of("graphs", "tables", "vectors"),
              "NOT (year > 2021)", List.of("graphs", "vectors"),
              "open IS NULL", List.of("tables"),
              "open != true", List.of("tables", "vectors"))
          .forEach((filter, texts) -> assertEquals(texts, found(store, filter), filter));
      store.add(List.of(new Document("1", "graphics", Map.of("year", 1))));
      store.delete("year > 2021");
      assertEquals(List.of("graphics", "vectors"), found(store, "year > 0"));
      store.delete(List.of("1", "2"));
      assertEquals(List.of(), found(store, "year > 0"));
      assertThrows(
          IllegalArgumentException.class,
          () ->
              PhenixVectorStore.builder(new PhenixDataSource(database.url()), new LetterCounts())
                  .table("a b")
                  .build());
    }
  }

  @ParameterizedTest
  @EnumSource
  void aHybridStoreFindsWordsThatTheModelMisses(Placement placement) {
    try (TestDatabase database = placement.open()) {
      PhenixVectorStore.Builder builder =
          PhenixVectorStore.builder(new PhenixDataSource(database.url()), new LetterCounts());
      VectorStore byMeaning = builder.build();
      byMeaning.add(
          List.of(
              new Document("1", "silent", Map.of("year", 1)),
              new Document("2", "we were listening", Map.of("year", 1)),
              new Document("3", "listen", Map.of("year", 2))));
      VectorStore hybrid = builder.hybrid("english").build();
      SearchRequest request =
          SearchRequest.builder().query("listen").topK(1).filterExpression("year == 1").build();
      assertEquals("1", byMeaning.similaritySearch(request).get(0).getId());
      assertEquals("2", hybrid.similaritySearch(request).get(0).getId());
      assertEquals(0.6 + 0.4 * 6 / 7, hybrid.similaritySearch(request).get(0).getScore(), 1e-9);
    }
  }
}
