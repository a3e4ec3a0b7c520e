package io.phenixdb.spring.ai;

import io.phenixdb.documents.ConversationTable;
import io.phenixdb.documents.StoredMessage;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.ai.chat.memory.ChatMemoryRepository;
import org.springframework.ai.chat.messages.Message;

/**
 * Chat memories in a {@link ConversationTable}.
 *
 * <pre>
 * ChatMemory memory = MessageWindowChatMemory.builder()
 *     .chatMemoryRepository(PhenixChatMemoryRepository.open(dataSource, "chat")).build();
 * </pre>
 *
 * <p>Thread-safe. An error of the database is an {@link IllegalStateException} with the {@link
 * java.sql.SQLException} as its cause. Calls of tools are kept, media are not.
 */
public final class PhenixChatMemoryRepository implements ChatMemoryRepository {
  private final ConversationTable table;

  private PhenixChatMemoryRepository(ConversationTable table) {
    this.table = table;
  }

  /** A repository in a table, which is created when it is missing. */
  public static PhenixChatMemoryRepository open(DataSource source, String table) {
    ConversationTable conversations =
        new ConversationTable(DatabaseWork.connections(source), table);
    return DatabaseWork.run(() -> {
      conversations.create();
      return new PhenixChatMemoryRepository(conversations);
    });
  }

  @Override
  public List<String> findConversationIds() {
    return DatabaseWork.run(table::conversations);
  }

  @Override
  public List<Message> findByConversationId(String conversationId) {
    return DatabaseWork.run(() -> table.messages(conversationId)).stream()
        .map(MessageJson::read)
        .toList();
  }

  @Override
  public void saveAll(String conversationId, List<Message> messages) {
    List<StoredMessage> stored = messages.stream().map(MessageJson::write).toList();
    DatabaseWork.run(() -> {
      table.replace(conversationId, stored);
      return table;
    });
  }

  @Override
  public void deleteByConversationId(String conversationId) {
    DatabaseWork.run(() -> {
      table.remove(conversationId);
      return table;
    });
  }
}
