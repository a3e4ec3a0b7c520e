package io.phenixdb.langchain4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.model.output.Response;
import dev.langchain4j.rag.query.Query;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import io.phenixdb.jdbc.PhenixDataSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class PhenixMemoryTest {
  private static final EmbeddingModel MODEL =
      new EmbeddingModel() {
        @Override
        public Response<Embedding> embed(String text) {
          return Response.from(Embedding.from(new float[] {1, 0}));
        }
      };

  private static List<String> texts(PhenixMemory memory, String question) {
    return memory.retrieve(Query.from(question)).stream()
        .map(each -> each.textSegment().text())
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void aUsersNotesAreRecalledReinforcedSupersededAndForgotten(Placement placement)
      throws Exception {
    try (TestDatabase database = placement.open()) {
      PhenixMemory ann =
          PhenixMemory.open(new PhenixDataSource(database.url()), "note", MODEL, "ann");
      PhenixMemory bob =
          PhenixMemory.open(new PhenixDataSource(database.url()), "note", MODEL, "bob");
      Instant then = Instant.parse("2020-01-01T00:00:00Z");
      long tea = ann.remember("I drink tea", Map.of("speaker", "Ann", "time", then));
      long chess = ann.remember("I play chess");
      bob.remember("I drink milk");
      assertEquals("I drink tea", texts(ann, "drink").getFirst());
      assertFalse(bob.reinforce(chess, 1));
      assertTrue(ann.reinforce(chess, "drink", 1));
      assertEquals(List.of("I play chess", "I drink tea"), texts(ann, "drink"));
      assertTrue(bob.supersede(tea, "I drink rum").isEmpty());
      assertTrue(ann.supersede(tea, "I drink coffee").isPresent());
      assertEquals(List.of("I play chess", "I drink coffee"), texts(ann, "drink"));
      assertEquals(1, ann.recall("drink", 5, then).size());
      assertEquals(3, ann.forgetUser());
      assertEquals(List.of(), texts(ann, "drink"));
      assertEquals(List.of("I drink milk"), texts(ann.forUser("bob"), "drink"));
    }
  }

  @Test
  void aNoteThatSupersedesIsEmbeddedWithTheNameThatItInherits() throws Exception {
    List<String> embedded = new ArrayList<>();
    EmbeddingModel recording =
        new EmbeddingModel() {
          @Override
          public Response<Embedding> embed(String text) {
            embedded.add(text);
            return MODEL.embed(text);
          }
        };
    try (TestDatabase database = Placement.EMBEDDED.open()) {
      PhenixMemory ann =
          PhenixMemory.open(new PhenixDataSource(database.url()), "note", recording, "ann");
      long city = ann.remember("is in Bern", Map.of("subject", "The office", "speaker", "Ann"));
      long tea = ann.remember("I drink tea", Map.of("speaker", "Ann"));
      long plain = ann.remember("It rains");
      embedded.clear();
      ann.supersede(city, "is in Basel");
      ann.supersede(tea, "I drink coffee");
      ann.supersede(plain, "It snows");
      assertEquals(List.of("The office: is in Basel", "Ann: I drink coffee", "It snows"), embedded);
    }
  }
}
