package io.phenixdb.spring.ai;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import io.phenixdb.jdbc.PhenixDataSource;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.EmbeddingModel;

@Tag("long")
class PhenixMemoryTest {
  private static final EmbeddingModel MODEL = new PhenixVectorStoreTest.LetterCounts();

  private static List<String> texts(PhenixMemory memory, String question) {
    return memory.similaritySearch(question).stream().map(Document::getText).toList();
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
      assertEquals("I drink tea", texts(ann, "drink a bit").getFirst());
      assertFalse(bob.reinforce(chess, 1));
      assertTrue(ann.reinforce(chess, "drink a bit", 1));
      assertEquals(List.of("I play chess", "I drink tea"), texts(ann, "drink a bit"));
      assertTrue(bob.supersede(tea, "I drink rum").isEmpty());
      assertTrue(ann.supersede(tea, "I drink coffee").isPresent());
      assertEquals(List.of("I play chess", "I drink coffee"), texts(ann, "drink a bit"));
      assertEquals(1, ann.recall("drink a bit", 5, then).size());
      assertEquals(3, ann.forgetUser());
      assertEquals(List.of(), texts(ann, "drink a bit"));
      assertEquals(List.of("I drink milk"), texts(ann.forUser("bob"), "drink a bit"));
    }
  }
}
