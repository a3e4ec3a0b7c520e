package io.phenixdb.langchain4j;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.message.UserMessage;
import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** The stores commit their writes, unless the connection is in a transaction of the caller's. */
class StoreTransactionsTest {
  private static final Embedding ONE = Embedding.from(new float[] {1, 1});

  @Test
  void aPoolWithoutAutoCommitLosesNoWrite() throws SQLException {
    try (TestDatabase database = Placement.EMBEDDED.open();
        HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(database.url());
      pool.setAutoCommit(false);
      PhenixEmbeddingStore store = PhenixEmbeddingStore.open(pool, "segment", 2);
      PhenixChatMemoryStore chat = PhenixChatMemoryStore.open(pool, "chat");
      for (String id : List.of("kept", "removed")) {
        store.add(id, ONE);
        chat.updateMessages(id, List.of(UserMessage.from("hello")));
      }
      store.remove("removed");
      chat.deleteMessages("removed");
      assertEquals(
          List.of("kept|kept"), database.query("SELECT id, conversation FROM segment, chat"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theCallersTransactionIsNotCommitted(boolean autoCommit) throws SQLException {
    try (TestDatabase database = Placement.EMBEDDED.open();
        Connection connection = DriverManager.getConnection(database.url());
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(autoCommit);
      Connection shared =
          proxy(
              Connection.class,
              (proxy, method, arguments) ->
                  method.getName().equals("close") ? null : method.invoke(connection, arguments));
      PhenixEmbeddingStore store =
          PhenixEmbeddingStore.open(
              proxy(DataSource.class, (proxy, method, arguments) -> shared), "segment", 2);
      connection.setAutoCommit(false);
      if (!autoCommit) {
        statement.execute("INSERT INTO segment (id, embedding) VALUES ('own', '[1,1]')");
      }
      store.add("undone", ONE);
      connection.rollback();
      assertEquals(List.of(), database.query("SELECT id FROM segment"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSpringTransactionDecidesAlsoIfTheStoreWritesFirst(boolean autoCommit) throws SQLException {
    try (TestDatabase database = Placement.EMBEDDED.open();
        HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(database.url());
      pool.setAutoCommit(autoCommit);
      DataSource aware = new TransactionAwareDataSourceProxy(pool);
      PhenixEmbeddingStore store = PhenixEmbeddingStore.open(aware, "segment", 2);
      PhenixChatMemoryStore chat = PhenixChatMemoryStore.open(aware, "chat");
      TransactionTemplate spring = new TransactionTemplate(new DataSourceTransactionManager(pool));
      spring.executeWithoutResult(transaction -> {
        chat.updateMessages("undone", List.of(UserMessage.from("hello")));
        store.add("undone", ONE);
        transaction.setRollbackOnly();
      });
      spring.executeWithoutResult(transaction -> store.add("inside", ONE));
      store.add("outside", ONE);
      assertEquals(
          List.of("inside", "outside"),
          database.query("SELECT id FROM segment UNION SELECT conversation FROM chat ORDER BY 1"));
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
