package io.phenixdb.langchain4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.SystemMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.data.message.UserMessage;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import io.phenixdb.jdbc.PhenixDataSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PhenixChatMemoryStoreTest {
  private static final ToolExecutionRequest CALL =
      ToolExecutionRequest.builder()
          .id("1")
          .name("weather")
          .arguments("{\"in\": \"Oslo\"}")
          .build();

  private static final List<ChatMessage> MESSAGES =
      List.of(
          SystemMessage.from("Be brief."),
          UserMessage.from("Weather in Oslo?"),
          AiMessage.from(CALL),
          ToolExecutionResultMessage.from(CALL, "rain"),
          AiMessage.from("It rains."),
          UserMessage.from("And \"tomorrow\"?\n"));

  @ParameterizedTest
  @EnumSource(Placement.class)
  void concurrentUpdatesOfAConversationAllSucceed(Placement placement) {
    try (TestDatabase database = placement.open()) {
      PhenixDataSource source = new PhenixDataSource();
      source.setUrl(database.url());
      PhenixChatMemoryStore store = PhenixChatMemoryStore.open(source, "chat");
      Stream.of("left", "right")
          .map(name ->
              CompletableFuture.runAsync(
                  () -> {
                    for (int i = 0; i < 100; i++) {
                      store.updateMessages(
                          "ann", List.of(UserMessage.from(name + i), AiMessage.from(name)));
                    }
                  },
                  task -> new Thread(task).start()))
          .toList()
          .forEach(CompletableFuture::join);
      List<ChatMessage> kept = store.getMessages("ann");
      String winner = ((AiMessage) kept.get(1)).text();
      assertEquals(List.of(UserMessage.from(winner + 99), AiMessage.from(winner)), kept);
    }
  }

  @ParameterizedTest
  @EnumSource(Placement.class)
  void aWindowMovesOverAConversation(Placement placement) throws Exception {
    try (TestDatabase database = placement.open()) {
      PhenixDataSource source = new PhenixDataSource();
      source.setUrl(database.url());
      PhenixChatMemoryStore store = PhenixChatMemoryStore.open(source, "chat");
      assertEquals(List.of(), store.getMessages("ann"));
      store.updateMessages("ann", MESSAGES.subList(0, 5));
      store.updateMessages(7, MESSAGES.subList(1, 2));
      assertEquals(MESSAGES.subList(0, 5), store.getMessages("ann"));
      database.execute("UPDATE chat SET said_at = TIMESTAMP '2026-01-01 00:00:00'");

      // The instructions stay, the oldest messages go, another comes.
      List<ChatMessage> window =
          List.of(MESSAGES.get(0), MESSAGES.get(4), MESSAGES.get(5), MESSAGES.get(1));
      store.updateMessages("ann", window);
      assertEquals(window, PhenixChatMemoryStore.open(source, "chat").getMessages("ann"));
      assertEquals(
          List.of("SYSTEM|Be brief.|t", "AI|It rains.|t", "USER|And \"tomorrow\"?\n|f"),
          database.query(
              "SELECT kind, text, said_at < TIMESTAMP '2026-02-01 00:00:00' FROM chat"
                  + " WHERE conversation = 'ann' ORDER BY place LIMIT 3"));

      store.deleteMessages("ann");
      assertEquals(List.of(), store.getMessages("ann"));
      assertEquals(1, store.getMessages("7").size());
      database.execute("DROP TABLE chat");
      assertThrows(PhenixStoreException.class, () -> store.getMessages("ann"));
    }
  }
}
