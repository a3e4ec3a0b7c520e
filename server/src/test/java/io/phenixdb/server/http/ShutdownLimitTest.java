package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShutdownLimitTest {
  @Test
  void theProcessEndsOnlyWhileASessionOfSomeDatabaseIsOpen() {
    List<Integer> exitCodes = new ArrayList<>();
    Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    ShutdownLimit limit = new ShutdownLimit(database::sessionCount, exitCodes::add);
    try (database) {
      try (Session main = database.connect("");
          PreparedStatement create = main.prepare("CREATE DATABASE other")) {
        create.execute(List.of(), 0, 0).close();
      }
      limit.run();
      assertEquals(List.of(), exitCodes);

      assertTrue(database.sibling("other").connect("").isOpen());
      limit.run();
      assertEquals(List.of(1), exitCodes);
    }
    limit.run();
    assertEquals(List.of(1), exitCodes);
  }
}
