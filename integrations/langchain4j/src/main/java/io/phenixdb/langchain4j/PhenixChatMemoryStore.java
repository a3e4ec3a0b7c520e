package io.phenixdb.langchain4j;

import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.ChatMessageDeserializer;
import dev.langchain4j.data.message.ChatMessageSerializer;
import dev.langchain4j.data.message.SystemMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.data.message.UserMessage;
import dev.langchain4j.store.memory.chat.ChatMemoryStore;
import io.phenixdb.documents.Connections;
import io.phenixdb.documents.ConversationTable;
import io.phenixdb.documents.StoredMessage;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Chat memories in a {@link ConversationTable}; the id of a memory, as a text, names its
 * conversation.
 *
 * <pre>
 * ChatMemory memory = MessageWindowChatMemory.builder()
 *     .id("ann").maxMessages(20).chatMemoryStore(PhenixChatMemoryStore.open(dataSource, "chat")).build();
 * </pre>
 *
 * <p>Thread-safe. An error of the database is a {@link PhenixStoreException}.
 */
public final class PhenixChatMemoryStore implements ChatMemoryStore {
  private final ConversationTable table;

  private PhenixChatMemoryStore(ConversationTable table) {
    this.table = table;
  }

  /** A store in a table, which is created when it is missing. */
  public static PhenixChatMemoryStore open(DataSource source, String table) {
    ConversationTable conversations = new ConversationTable(Connections.of(source), table);
    PhenixStoreException.run(() -> {
      conversations.create();
      return conversations;
    });
    return new PhenixChatMemoryStore(conversations);
  }

  @Override
  public List<ChatMessage> getMessages(Object memoryId) {
    return PhenixStoreException.run(() -> table.messages(memoryId.toString())).stream()
        .map(message -> ChatMessageDeserializer.messageFromJson(message.json()))
        .toList();
  }

  @Override
  public void updateMessages(Object memoryId, List<ChatMessage> messages) {
    List<StoredMessage> stored =
        messages.stream()
            .map(message ->
                new StoredMessage(
                    message.type().name(),
                    text(message),
                    ChatMessageSerializer.messageToJson(message)))
            .toList();
    PhenixStoreException.run(() -> {
      table.replace(memoryId.toString(), stored);
      return table;
    });
  }

  private static @Nullable String text(ChatMessage message) {
    if (message instanceof UserMessage user) {
      return user.hasSingleText() ? user.singleText() : null;
    } else if (message instanceof AiMessage ai) {
      return ai.text();
    } else if (message instanceof SystemMessage system) {
      return system.text();
    }
    return message instanceof ToolExecutionResultMessage result ? result.text() : null;
  }

  @Override
  public void deleteMessages(Object memoryId) {
    PhenixStoreException.run(() -> {
      table.remove(memoryId.toString());
      return table;
    });
  }
}
