package io.phenixdb.server.postgres.session;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.util.List;
import org.junit.jupiter.api.Test;

class PreparedTextTest {
  /** The list of columns belongs to the plan, so it tells whether two statements share one. */
  private static List<?> columns(Session session, int literal, boolean unnamed) {
    String sql = "SELECT n FROM generate_series(1, 9) AS g (n) WHERE n > ";
    StatementText text = StatementText.of(sql + literal, true).getFirst();
    try (PreparedText prepared = PreparedText.of(session, text, new int[0], unnamed, 0)) {
      return prepared.describedColumns();
    }
  }

  @Test
  void unnamedStatementsThatDifferInLiteralsShareAPlan() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Session session = database.connect("")) {
      assertNotSame(columns(session, 1, false), columns(session, 2, false));
      var _ = columns(session, 3, true);
      assertSame(columns(session, 4, true), columns(session, 5, true));
    }
  }
}
