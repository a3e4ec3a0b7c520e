package io.phenixdb.spring.ai;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import io.phenixdb.jdbc.PhenixDataSource;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.ai.document.Document;
import org.springframework.ai.vectorstore.SearchRequest;

@Tag("long")
class PhenixGraphRetrieverTest {

  private static PhenixVectorStore load(TestDatabase database) throws SQLException {
    PhenixVectorStore store =
        PhenixVectorStore.builder(
                new PhenixDataSource(database.url()), new PhenixVectorStoreTest.LetterCounts())
            .table("chunk")
            .build();
    store.add(
        List.of(
            new Document("seed", "a", Map.of("year", 2020)),
            new Document("unrelated", "ab", Map.of("year", 2020)),
            new Document("doubtful", "abb", Map.of("year", 2021)),
            new Document("distant", "abbb", Map.of("year", 2021)),
            new Document("linked", "abbbb", Map.of("year", 2021))));
    database.execute(
        "CREATE TABLE entity (name VARCHAR PRIMARY KEY)",
        "CREATE TABLE mention (chunk VARCHAR REFERENCES chunk, entity VARCHAR REFERENCES entity, confidence DOUBLE)",
        "CREATE PROPERTY GRAPH knowledge VERTEX TABLES (chunk LABEL chunk LABEL passage, entity) EDGE TABLES (mention SOURCE chunk DESTINATION entity)",
        "INSERT INTO entity VALUES ('x'), ('y')",
        "INSERT INTO mention VALUES ('seed', 'x', 1), ('linked', 'x', 0.9), ('doubtful', 'x', 0.2),"
            + " ('linked', 'y', 1), ('distant', 'y', 1)");
    return store;
  }

  private static SearchRequest.Builder question() {
    return SearchRequest.builder().query("a");
  }

  private static List<String> ids(
      PhenixGraphRetriever.Builder retriever, SearchRequest.Builder request) {
    return retriever.build().similaritySearch(request.build()).stream()
        .map(Document::getId)
        .toList();
  }

  private static PhenixGraphRetriever.Builder retriever(PhenixVectorStore store) {
    return PhenixGraphRetriever.builder(store, "knowledge").seeds(1);
  }

  @ParameterizedTest
  @EnumSource
  void connectedDocumentsAreReturnedNearestFirst(Placement placement) throws SQLException {
    try (TestDatabase database = placement.open()) {
      PhenixVectorStore store = load(database);
      assertEquals(List.of("seed", "doubtful", "linked"), ids(retriever(store), question()));
      assertEquals(
          List.of("seed", "linked"),
          ids(retriever(store).edgeCondition("e.confidence >= ?", 0.5), question()));
      assertEquals(
          List.of("seed", "doubtful", "distant"),
          ids(retriever(store).hops(4).label("passage"), question().topK(3)));
      assertEquals(
          List.of("doubtful", "linked"),
          ids(retriever(store), question().filterExpression("year > 2020")));
      assertEquals(
          List.of("seed", "doubtful"), ids(retriever(store), question().similarityThreshold(0.4)));

      String message =
          assertThrows(
                  IllegalStateException.class,
                  () -> ids(PhenixGraphRetriever.builder(store, "missing"), question()))
              .getMessage();
      assertTrue(message.contains("42704"), message);
    }
  }
}
