package io.phenixdb.executor.database;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.Arguments;

/** The same changes on distributed tables, and those that only shards have. */
class ShardedSchemaChangeTest extends OnlineSchemaChangeTest {
  @Override
  void prepare() {
    run("ALTER DATABASE ADD SHARDS 2; ALTER SYSTEM SET distribute_new_tables = on");
  }

  /** One change of each kind of work. */
  static Stream<Arguments> changes() {
    return OnlineSchemaChangeTest.changes()
        .filter(change ->
            change.get()[0].toString().matches(".*(lower|FULLTEXT|FOREIGN|uuid|id TYPE).*"));
  }

  @Test
  void allCopiesOfAReplicatedTableGetTheSameValues() {
    run(
        "CREATE TABLE r (id int PRIMARY KEY, n int) DISTRIBUTED REPLICATED; INSERT INTO r SELECT id, n FROM t");
    var _ = held.at(0, () -> held.write("UPDATE r SET n = 0 WHERE id < 300"));
    run("ALTER TABLE r ADD u uuid UNIQUE DEFAULT gen_random_uuid()");
    run(
        "CREATE TABLE original AS SELECT id, u FROM r; ALTER TABLE t ADD u uuid REFERENCES r (u); UPDATE t SET u = o.u FROM original o WHERE o.id = t.id");
    assertAnswer(session, "SELECT count(*) FROM t JOIN r USING (id, u) WHERE r.n > 0", 5701);
    run(
        "ALTER TABLE r ALTER id TYPE text; DELETE FROM t WHERE id = 7; DELETE FROM r WHERE id = '7'");
    assertAnswer(session, "SELECT count(*) FROM t JOIN r ON r.id = CAST(t.id AS text)", 5999);
  }

  @Test
  void aChangeRunsAgainIfShardsAreAddedMeanwhile() {
    var _ = held.at(0.5, () -> held.write("ALTER DATABASE ADD SHARDS 1"));
    run("ALTER TABLE t ADD g int UNIQUE GENERATED ALWAYS AS (n * 2) STORED");
    assertAnswer(session, "SELECT count(*) FROM t WHERE g = n * 2", 6000);
  }
}
