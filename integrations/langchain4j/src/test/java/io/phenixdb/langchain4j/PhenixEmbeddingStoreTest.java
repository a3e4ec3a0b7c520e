package io.phenixdb.langchain4j;

import static dev.langchain4j.store.embedding.filter.MetadataFilterBuilder.metadataKey;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.store.embedding.EmbeddingMatch;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest;
import dev.langchain4j.store.embedding.filter.Filter;
import dev.langchain4j.store.embedding.filter.comparison.ContainsString;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import io.phenixdb.jdbc.PhenixDataSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PhenixEmbeddingStoreTest {
  private static final UUID TOKEN = UUID.randomUUID();
  private static final long LARGE = (1L << 53) + 1;

  /** Segments of all kinds of metadata; LangChain4j's own filter says which of them match. */
  private static List<TextSegment> segments() {
    return List.of(
        TextSegment.from("a", Metadata.from(Map.of("year", 2020, "topic", "x", "token", TOKEN))),
        TextSegment.from(
            "b", Metadata.from(Map.of("year", 2021, "topic", "it's \"y\"", "id", LARGE))),
        TextSegment.from("c", Metadata.from(Map.of("price", 1.5, "topic", "yx", "id", LARGE - 1))),
        TextSegment.from("d", Metadata.from(Map.of("odd 'key\"", "v", "share", 0.1f))),
        TextSegment.from("e"));
  }

  private static final List<Filter> FILTERS =
      List.of(
          metadataKey("year").isEqualTo(2020),
          metadataKey("year").isNotEqualTo(2020),
          metadataKey("year").isGreaterThan(2020),
          metadataKey("year").isBetween(2020, 2021),
          metadataKey("price").isLessThanOrEqualTo(1.5),
          metadataKey("id").isEqualTo(LARGE),
          metadataKey("share").isEqualTo(0.1f),
          metadataKey("share").isIn(0.1f, 0.3f),
          metadataKey("share").isGreaterThanOrEqualTo(0.1f),
          metadataKey("topic").isEqualTo("it's \"y\""),
          metadataKey("topic").isIn("x", "yx"),
          metadataKey("topic").isNotIn("x", "yx"),
          metadataKey("year").isIn(IntStream.range(2021, 4021).boxed().toList()),
          metadataKey("id").isIn(LARGE, 7L),
          metadataKey("topic")
              .isNotIn(IntStream.range(0, 2000).mapToObj(i -> i == 0 ? "x" : "t" + i).toList()),
          IntStream.range(2021, 2321)
              .mapToObj(year -> metadataKey("year").isEqualTo(year))
              .reduce((left, right) -> left.or(right))
              .orElseThrow(),
          metadataKey("year")
              .isEqualTo(2020)
              .or(metadataKey("year").isEqualTo(2021))
              .and(metadataKey("id").isEqualTo(LARGE)),
          new ContainsString("topic", "y"),
          metadataKey("token").isEqualTo(TOKEN),
          metadataKey("odd 'key\"").isEqualTo("v"),
          metadataKey("year").isEqualTo(2020).or(metadataKey("price").isGreaterThan(1.0)),
          metadataKey("year").isGreaterThanOrEqualTo(2020).and(metadataKey("topic").isEqualTo("x")),
          Filter.not(metadataKey("topic").isEqualTo("x")));

  private static List<String> texts(PhenixEmbeddingStore store, Filter filter) {
    return store
        .search(
            EmbeddingSearchRequest.builder()
                .queryEmbedding(Embedding.from(new float[] {1, 0}))
                .maxResults(10)
                .filter(filter)
                .build())
        .matches()
        .stream()
        .map(match -> match.embedded().text())
        .sorted()
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void filtersMatchAsInMemory(Placement placement) {
    try (TestDatabase database = placement.open()) {
      var store = PhenixEmbeddingStore.open(new PhenixDataSource(database.url()), "segment", 2);
      List<TextSegment> segments = segments();
      store.addAll(
          IntStream.range(0, 5).mapToObj(i -> Embedding.from(new float[] {1, i})).toList(),
          segments);
      for (Filter filter : FILTERS) {
        assertEquals(
            segments.stream()
                .filter(s -> filter.test(s.metadata()))
                .map(TextSegment::text)
                .toList(),
            texts(store, filter),
            filter.toString());
      }
      store.removeAll(metadataKey("year").isEqualTo(2020));
      assertEquals(List.of("b", "c", "d", "e"), texts(store, null));
      store.removeAll();
      assertEquals(List.of(), texts(store, null));
    }
  }

  @ParameterizedTest
  @EnumSource
  void theNearestComeFirstWithTheirScores(Placement placement) {
    try (TestDatabase database = placement.open()) {
      var source = new PhenixDataSource(database.url());
      var store = PhenixEmbeddingStore.open(source, "segment", 8);
      Random random = new Random(7);
      List<Embedding> embeddings = new ArrayList<>();
      for (int i = 0; i < 500; i++) {
        float[] vector = new float[8];
        for (int k = 0; k < 8; k++) {
          vector[k] = (float) random.nextGaussian();
        }
        embeddings.add(Embedding.from(vector));
      }
      List<String> ids = store.addAll(embeddings);
      List<EmbeddingMatch<TextSegment>> matches =
          PhenixEmbeddingStore.open(source, "segment", 8)
              .search(
                  EmbeddingSearchRequest.builder()
                      .queryEmbedding(embeddings.get(3))
                      .maxResults(50)
                      .minScore(0.8)
                      .build())
              .matches();
      assertEquals(ids.get(3), matches.get(0).embeddingId());
      assertEquals(1.0, matches.get(0).score(), 1e-6);
      assertArrayEquals(embeddings.get(3).vector(), matches.get(0).embedding().vector());
      assertTrue(matches.stream().allMatch(match -> match.score() >= 0.8));
      store.add("own", embeddings.get(3));
      store.add("own", embeddings.get(4));
      store.remove("own");
      assertThrows(PhenixStoreException.class, () -> store.add(Embedding.from(new float[] {1})));
      assertThrows(
          IllegalArgumentException.class, () -> PhenixEmbeddingStore.open(source, "x; DROP", 2));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aHybridStoreRanksByWordsAndMeaning(Placement placement) {
    try (TestDatabase database = placement.open()) {
      PhenixEmbeddingStore store =
          PhenixEmbeddingStore.open(new PhenixDataSource(database.url()), "segment", 2)
              .hybrid("english");
      store.addAll(
          List.of("near", "named", "both", "far"),
          List.of(
              Embedding.from(new float[] {1, 0.1f}),
              Embedding.from(new float[] {0, 1}),
              Embedding.from(new float[] {1, 0}),
              Embedding.from(new float[] {-1, 0})),
          List.of(
              TextSegment.from("It broke", Metadata.from("kind", "note")),
              TextSegment.from("Routers show E404 at times", Metadata.from("kind", "note")),
              TextSegment.from("E404", Metadata.from("kind", "code")),
              TextSegment.from("Lunch", Metadata.from("kind", "note"))));
      var request =
          EmbeddingSearchRequest.builder().queryEmbedding(Embedding.from(new float[] {1, 0}));
      assertEquals(List.of("both", "near", "named"), ids(store, request.build()));
      request.query("What's E404?");
      assertEquals(List.of("both", "named", "near"), ids(store, request.build()));
      assertEquals(1, store.search(request.build()).matches().get(0).score(), 1e-9);
      request.filter(metadataKey("kind").isEqualTo("note")).minScore(0.35);
      assertEquals(List.of("named", "near"), ids(store, request.build()));
    }
  }

  private static List<String> ids(PhenixEmbeddingStore store, EmbeddingSearchRequest request) {
    return store.search(request).matches().stream().map(match -> match.embeddingId()).toList();
  }
}
