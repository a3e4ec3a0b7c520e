package io.phenixdb.executor.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cancel reaches its statement, whatever is being done for it when the cancel comes. */
class RequestCancelTest {
  private static void assertCancelled(org.junit.jupiter.api.function.Executable action) {
    assertEquals(SqlState.QUERY_CANCELED, assertThrows(DatabaseException.class, action).state());
  }

  @Test
  void aCancelWhileTheStatementIsPlannedIsNotForgotten() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("")) {
      session.beginRequest();
      session.cancelRequest();
      assertCancelled(() -> session.prepareOnce("SELECT 1"));
      session.beginRequest();
      try (PreparedStatement statement = session.prepare("SELECT 1")) {
        session.cancelRequest();
        assertCancelled(() -> statement.execute(List.of(), 0, 0));
        session.beginRequest();
        statement.execute(List.of(), 0, 0).close();
      }
    }
  }

  @Test
  void anInterruptBetweenPlanningAndExecutionCancelsOnlyItsRequest() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("")) {
      session.beginRequest();
      try (PreparedStatement statement = session.prepare("SELECT 1")) {
        Thread.currentThread().interrupt();
        assertCancelled(() -> statement.execute(List.of(), 0, 0));
        assertCancelled(() -> session.prepareOnce("SELECT 2"));
        session.beginRequest();
        statement.execute(List.of(), 0, 0).close();
      } finally {
        assertTrue(Thread.interrupted());
      }
    }
  }
}
