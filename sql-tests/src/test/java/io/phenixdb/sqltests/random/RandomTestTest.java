package io.phenixdb.sqltests.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RandomTestTest {
  @Test
  void aKeyThatH2CannotLookUpIsNoDifference() throws SQLException {
    String query =
        "SELECT y.a FROM t0 y WHERE 1 > ALL (SELECT x.a FROM t1 x WHERE x.id IN (5, y.c, -2))";
    try (RandomDatabases databases =
        RandomDatabases.open("keys-out-of-range", RandomSchema.distributions(new Random(1)))) {
      for (Connection connection : databases.holders()) {
        try (Statement statement = connection.createStatement()) {
          statement.execute("INSERT INTO t0 (id, a, c) VALUES (1, 2, 3000000000)");
          statement.execute("INSERT INTO t1 (id, a) VALUES (5, 0)");
        }
      }
      try (RandomTest test = new RandomTest(RandomQuery.of(query), databases, false)) {
        RandomTest.Result result = test.run();
        assertEquals(List.of(), result.differences());
        assertTrue(result.refused());
      }
    }
  }
}
