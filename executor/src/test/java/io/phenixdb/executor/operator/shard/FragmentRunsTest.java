package io.phenixdb.executor.operator.shard;

import static io.phenixdb.executor.database.Sessions.assertState;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.compiler.ConstantFolding;
import io.phenixdb.executor.database.Sessions;
import io.phenixdb.executor.file.copy.LocalFiles;
import io.phenixdb.executor.fixture.TestDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.CalcitePlanner;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fragments among threads, transactions and changes of the shards. */
@Tag("long")
class FragmentRunsTest {
  private final ThreeDatabases db = new ThreeDatabases();

  @BeforeEach
  void fill() {
    db.run(
        "CREATE TABLE t (id INT PRIMARY KEY, g INT) DISTRIBUTED BY (id)",
        "CREATE TABLE r (g INT PRIMARY KEY, v INT) DISTRIBUTED REPLICATED",
        "INSERT INTO t SELECT x, x % 10 FROM generate_series(1, 200) AS s (x)",
        "INSERT INTO r VALUES (1, 10), (2, 20)");
  }

  @AfterEach
  void close() {
    db.close();
  }

  @Test
  void largeTablesAreReadInParallelAndSpill() {
    db.run(
        "INSERT INTO t SELECT x, x % 20000 FROM generate_series(201, 70000) AS s (x)",
        "CREATE TABLE home (g INT)", "INSERT INTO home VALUES (5), (7)", "ANALYZE");
    for (String setting :
        List.of("BEGIN", "SET work_mem = '64kB'", "DELETE FROM t WHERE id % 7 = 0")) {
      db.run(setting);
      db.assertSplit("Aggregate", "SELECT g, AVG(id), COUNT(*) FROM t GROUP BY g");
      db.assertSplit("Sort", "SELECT id FROM t ORDER BY g DESC, id LIMIT 50");
      db.assertPushed("Join", "SELECT id FROM t JOIN home USING (g) WHERE id % 3 > 0");
      db.assertKept("Join", "SELECT COUNT(*) FROM t JOIN t u ON t.g = u.id WHERE t.id % 3 > 0");
    }
    assertEquals(
        value(db.sharded(), "SELECT COUNT(*) FILTER (WHERE SHARD_OF(t) = 2) FROM t"),
        (long) Sessions.rows(db.sharded(), "SELECT * FROM t WHERE SHARD_OF(t) = 2").size());
  }

  @Test
  void whatAFragmentReadsCountsForSerializability() {
    for (String write :
        List.of("UPDATE t SET g = 2 WHERE id = 3", "UPDATE r SET v = 0 WHERE g = 1")) {
      try (Session other = db.remote.database().connect(AccessControl.NO_USER)) {
        run(db.sharded(), "BEGIN ISOLATION LEVEL SERIALIZABLE");
        run(other, "BEGIN ISOLATION LEVEL SERIALIZABLE");
        run(db.sharded(), "SELECT SUM(v) FROM t JOIN r USING (g)");
        assertEquals(4, db.remote.takeAsked().size());
        run(other, "SELECT g FROM t WHERE id = 100");
        run(other, write);
        run(db.sharded(), "UPDATE t SET g = g + 1 WHERE id = 100");
        run(other, "COMMIT");
        assertState(SqlState.SERIALIZATION_FAILURE, () -> run(db.sharded(), "COMMIT"));
      }
    }
  }

  @Test
  void newShardsHaveTheReplicatedTables() {
    db.onShards("ALTER DATABASE ADD SHARDS 2");
    db.assertPushed("Join", "SELECT id, v FROM t JOIN r USING (g)");
    assertEquals(6, db.remote.takeAsked().size());
  }

  @Test
  void aPlanFromBeforeAChangeOfTheKeyRunsAtTheCoordinator() {
    try (TestDatabase old = new TestDatabase()) {
      Database database = EmbeddedDatabase.over(old.engine(), DatabaseOptions.inMemory());
      Session session = database.connect(AccessControl.NO_USER);
      old.commit();
      run(session, "ALTER DATABASE ADD SHARDS 3");
      run(session, "CREATE TABLE t (id INT, g INT) DISTRIBUTED BY (g)");
      run(session, "INSERT INTO t SELECT x, x % 2 FROM generate_series(1, 100) AS s (x)");
      PlanningContext context =
          new PlanningContext(
              old.engine().catalog(),
              "main",
              AccessControl.NO_USER,
              _ -> 100,
              () -> 0,
              GeneratedKeys.NONE);
      PlannedStatement planned =
          new CalcitePlanner(new LocalFiles(), new ConstantFolding(), null)
              .plan("SELECT COUNT(*) FROM t GROUP BY g", context);
      run(session, "ALTER TABLE t SET DISTRIBUTED BY (id)");
      old.commit();
      PhysicalPlan plan = ((PlannedStatement.Query) planned).plan();
      assertInstanceOf(ShardGather.class, plan);
      assertEquals(List.of(List.of(50L), List.of(50L)), old.query(plan));
      database.close();
    }
  }

  @Test
  void aDamagedTaskIsRefusedOrDecoded() {
    db.assertPushed(
        "Join", "SELECT id, v + ?, 'text' FROM t JOIN r USING (g) WHERE id % 2 IN (0, 5)", 1);
    byte[] task = db.remote.lastTask();
    Catalog catalog = db.remote.database().engine().catalog();
    assertArrayEquals(task, db.remote.decoder().decode(task, catalog).encode(catalog));
    Random random = new Random(43);
    for (int round = 0; round < 2000; round++) {
      byte[] cut = Arrays.copyOf(task, random.nextInt(task.length));
      assertState(SqlState.DATA_CORRUPTED, () -> db.remote.decoder().decode(cut, catalog));
      byte[] changed = task.clone();
      changed[random.nextInt(task.length)] = (byte) random.nextInt();
      try {
        assertNotNull(db.remote.decoder().decode(changed, catalog));
      } catch (DatabaseException e) {
        assertEquals(SqlState.DATA_CORRUPTED, e.state(), e::toString);
      }
    }
  }
}
