package io.phenixdb.executor.operator.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A join runs in the shards of its large input, and its small one is sent there. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BroadcastJoinsTest {
  private final ThreeDatabases db = new ThreeDatabases();

  @BeforeAll
  void fill() {
    db.run(
        "CREATE TABLE sale (id INT PRIMARY KEY, shop INT, amount INT) DISTRIBUTED BY (id)",
        "CREATE TABLE shop (id INT, region INT, name VARCHAR, tags INT ARRAY, v VECTOR(2)) DISTRIBUTED BY (id)",
        "CREATE TABLE region (id INT, name VARCHAR)",
        "INSERT INTO sale SELECT x, NULLIF(x % 23, 0), x % 100 FROM generate_series(1, 40000) AS t (x)",
        "INSERT INTO shop SELECT NULLIF(x % 18, 3), x % 4, 's' || x, ARRAY[x, NULL], '[1,2]' FROM generate_series(1, 20) AS t (x)",
        "INSERT INTO region VALUES (1, 'north'), (2, 'south'), (NULL, 'none')",
        "ANALYZE");
  }

  @BeforeEach
  void begin() {
    db.run("BEGIN");
  }

  @AfterEach
  void rollBack() {
    db.run("ROLLBACK");
  }

  @AfterAll
  void close() {
    db.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT s.id, h.* FROM sale s JOIN shop h ON h.id = s.shop WHERE amount < 5",
        "SELECT s.id, name FROM sale s LEFT JOIN shop h ON h.id = s.shop AND region > amount",
        "SELECT name, SUM(amount * region) FROM sale s JOIN shop h ON h.id = s.shop GROUP BY name",
        "SELECT s.id, name FROM sale s JOIN region r ON r.id IS NOT DISTINCT FROM s.shop",
        "SELECT s.id, name FROM sale s JOIN region r ON r.id > s.amount",
        "SELECT id FROM sale s WHERE EXISTS (SELECT FROM shop h WHERE h.id = s.shop)",
        "SELECT id FROM sale s WHERE NOT EXISTS (SELECT FROM shop h WHERE h.id = s.shop)",
        "SELECT s.id, name FROM sale s LEFT JOIN shop h ON h.id = s.shop AND name = 'absent'",
        "SELECT s.id, h.name, r.name FROM sale s JOIN shop h ON h.id = s.shop JOIN region r ON r.id = amount"
      })
  void theJoinRunsInTheShards(String sql) {
    db.assertPushed("Join", sql);
    assertTrue(db.remote.takeAsked().containsAll(List.of(1, 2, 3, 4)));
  }

  @Test
  void rowsWithoutPartnersAreNotReturnedByEachShard() {
    db.assertKept("Join", "SELECT s.id, name FROM sale s FULL JOIN shop h ON h.id = s.shop");
    db.assertKept("Join", "SELECT s.id, name FROM sale s RIGHT JOIN shop h ON h.id = s.shop");
  }

  @Test
  void modificationsAndTheirOwnChangesAreJoined() {
    db.assertPushed("Join", "UPDATE sale s SET amount = -r.id FROM region r WHERE r.id = s.shop");
    db.run("INSERT INTO region VALUES (7, 'new')");
    db.assertPushed("Join", "DELETE FROM sale s USING region r WHERE r.id = s.amount");
    db.assertSplit("Aggregate", "SELECT COUNT(*), SUM(amount) FROM sale");
  }

  @Test
  void anInputThatTurnsOutLargeIsJoinedAtTheCoordinator() {
    db.run("UPDATE region SET name = REPEAT(name, 1000000)");
    db.assertPushed("Join", "SELECT s.id FROM sale s JOIN region r ON r.name = s.shop || 'x'");
    assertEquals(List.of(), db.remote.takeAsked());
  }
}
