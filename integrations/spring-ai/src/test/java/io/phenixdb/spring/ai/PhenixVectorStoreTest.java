package io.phenixdb.spring.ai;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import io.phenixdb.jdbc.PhenixDataSource;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.ai.chat.messages.UserMessage;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.Embedding;
import org.springframework.ai.embedding.EmbeddingModel;
import org.springframework.ai.embedding.EmbeddingRequest;
import org.springframework.ai.embedding.EmbeddingResponse;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.VectorStore;
import org.springframework.ai.vectorstore.filter.FilterExpressionBuilder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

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

  private static VectorStore store(DataSource source, Map<String, Object> valuesOfKey) {
    VectorStore store = PhenixVectorStore.builder(source, new LetterCounts()).build();
    valuesOfKey.forEach(
        (text, value) -> store.add(List.of(new Document(text, text, Map.of("k", value)))));
    return store;
  }

  private static String found(VectorStore store, FilterExpressionBuilder.Op filter) {
    SearchRequest request =
        SearchRequest.builder().query("graph").topK(9).filterExpression(filter.build()).build();
    return store.similaritySearch(request).stream()
        .map(Document::getText)
        .sorted()
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @EnumSource
  void datesAreComparedAsDates(Placement placement) throws Exception {
    try (TestDatabase database = placement.open()) {
      Instant middle = Instant.parse("2025-01-01T00:00:00Z");
      VectorStore store =
          store(
              new PhenixDataSource(database.url()),
              Map.of(
                  "old",
                  "2020-01-01",
                  "same",
                  Date.from(middle),
                  "east",
                  "2025-01-01T02:00:00+02:00",
                  "later",
                  middle.plusNanos(500_000_001),
                  "word",
                  "A day",
                  "clock",
                  "10:00:00"));
      FilterExpressionBuilder filter = new FilterExpressionBuilder();
      for (Object value :
          List.of(middle, Date.from(middle), middle.atZone(ZoneId.of("Asia/Tokyo")))) {
        assertEquals("old", found(store, filter.lt("k", value)));
        assertEquals("east same", found(store, filter.in("k", value)));
        assertEquals("later", found(store, filter.gt("k", value)));
      }
      assertEquals("old", found(store, filter.eq("k", LocalDate.of(2020, 1, 1))));
      assertEquals("east old same", found(store, filter.lt("k", middle.plusNanos(1_001))));
      for (Object value : List.of(Duration.ZERO, List.of("a"), Double.NaN)) {
        assertThrows(
            IllegalArgumentException.class, () -> store.delete(filter.ne("k", value).build()));
      }
      store.delete(filter.lt("k", Date.from(middle)).build());
      assertEquals(List.of("5"), database.query("SELECT COUNT(*) FROM document"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void listsMatchByTheirElementsAndNumbersExactly(Placement placement) {
    try (TestDatabase database = placement.open()) {
      VectorStore store =
          store(
              new PhenixDataSource(database.url()),
              Map.of(
                  "tags",
                  List.of("a", "b\"'"),
                  "none",
                  List.of(),
                  "numbers",
                  List.of(7, 9),
                  "small",
                  1e-10,
                  "huge",
                  1e300,
                  "long",
                  Long.MAX_VALUE,
                  "map",
                  Map.of("a", 1)));
      FilterExpressionBuilder filter = new FilterExpressionBuilder();
      assertEquals("tags", found(store, filter.eq("k", "b\"'")));
      assertEquals("huge long map none numbers small", found(store, filter.nin("k", "a", "c")));
      assertEquals(
          "huge numbers small",
          found(store, filter.in("k", 9, 0, 1e-10, 1e300, Long.MAX_VALUE - 1)));
      assertEquals("huge long numbers small", found(store, filter.gt("k", 0)));
      assertEquals("", found(store, filter.eq("k", 0)));
      assertEquals(
          "huge long", found(store, filter.gt("k", BigInteger.valueOf(Long.MAX_VALUE - 1))));
      assertEquals(List.of(), found(store, "k IS NULL"));
      assertEquals(List.of("tags"), found(store, "'k' == 'a'"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theStoresJoinATransactionOrCommitTheirOwn(boolean autoCommit) throws Exception {
    try (TestDatabase database = Placement.EMBEDDED.open();
        HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(database.url());
      pool.setAutoCommit(autoCommit);
      pool.setMaximumPoolSize(1);
      VectorStore store = store(pool, Map.of("own", 1));
      PhenixChatMemoryRepository chat =
          PhenixChatMemoryRepository.open(new TransactionAwareDataSourceProxy(pool), "chat");
      chat.saveAll("own", List.of(new UserMessage("hello")));
      TransactionTemplate transaction =
          new TransactionTemplate(new DataSourceTransactionManager(pool));
      for (String name : List.of("committed", "undone")) {
        transaction.executeWithoutResult(status -> {
          store.add(List.of(new Document(name, name, Map.of("k", 2))));
          chat.saveAll(name, List.of(new UserMessage("hello")));
          assertTrue(found(store, "k == 2").contains(name));
          if (name.equals("undone")) {
            status.setRollbackOnly();
          }
        });
      }
      assertEquals(
          List.of("committed", "own"), database.query("SELECT id FROM document ORDER BY 1"));
      assertEquals(
          List.of("committed", "own"), database.query("SELECT conversation FROM chat ORDER BY 1"));
    }
  }
}
