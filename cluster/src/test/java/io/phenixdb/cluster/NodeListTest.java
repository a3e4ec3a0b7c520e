package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.engine.SharedLog.Member;
import io.phenixdb.storage.engine.SharedLog.MemberRole;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes of a cluster change while it runs. */
@Tag("long")
class NodeListTest {
  @TempDir private Path folder;
  private LocalNodes nodes;

  @BeforeEach
  void begin() throws IOException {
    nodes = new LocalNodes(folder, 4, 16);
    nodes.openTogether(0, 1, 2);
    nodes.write("CREATE TABLE t (id INTEGER PRIMARY KEY)");
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private String add(int node) {
    return "ALTER DATABASE ADD NODE '"
        + nodes.address(node).id()
        + "' AT '"
        + nodes.address(node).address()
        + "'";
  }

  private String drop(int node) {
    return "ALTER DATABASE DROP NODE '" + nodes.address(node).id() + "'";
  }

  private void refused(SqlState state, String sql) {
    DatabaseException refused = assertThrows(DatabaseException.class, () -> nodes.write(sql));
    assertEquals(state, refused.state(), refused.getMessage());
  }

  private Set<String> voting(int node) {
    return nodes.database(node).engine().members().stream()
        .filter(member -> member.role() != MemberRole.OUTSIDE)
        .map(Member::id)
        .collect(Collectors.toSet());
  }

  @Test
  void aNodeComesAndTheLeaderGoes() {
    nodes.write("INSERT INTO t SELECT n FROM generate_series(1, 1000) AS g(n)");
    nodes.open(3, 3, 0);
    nodes.waitForCount(3, "t", 1_000);
    DatabaseException outside =
        assertThrows(DatabaseException.class, () -> nodes.run(3, "DELETE FROM t"));
    assertEquals(SqlState.READ_ONLY_TRANSACTION, outside.state());
    // So much that the others would let go of it, if this node did not ask them to keep it.
    nodes.write("CREATE TABLE large (id INTEGER, content VARCHAR)");
    for (int i = 0; i < 60; i++) {
      nodes.write("INSERT INTO large VALUES (" + i + ", REPEAT('much ', 100000))");
    }
    nodes.write(add(3));
    nodes.write("INSERT INTO t VALUES (1001)");
    nodes.waitForCount(3, "t", 1_001);

    int drained = nodes.leader();
    long term = nodes.term(drained);
    refused(SqlState.UNDEFINED_OBJECT, "ALTER DATABASE DRAIN NODE 'nobody'");
    nodes.write("ALTER DATABASE DRAIN NODE '" + nodes.address(drained).id() + "'");
    assertTrue(nodes.term(drained) > term);
    nodes.write("DELETE FROM large"); // Until the next one is ready.

    int first = nodes.leader();
    int other = (first + 1) % 4;
    nodes.write(drop(first));
    LocalNodes.waitUntil(() -> !nodes.database(first).engine().mayWrite());
    nodes.write("INSERT INTO t VALUES (1002)");
    nodes.waitForCount(other, "t", 1_002);
    Set<String> left = new HashSet<>(Set.of("n1", "n2", "n3", "n4"));
    left.remove(nodes.address(first).id());
    assertEquals(left, voting(other));
    // It has what there was, and knows that it gets no more.
    LocalNodes.waitUntil(() ->
        nodes.database(first).engine().members().stream()
            .anyMatch(member -> member.self() && member.role() == MemberRole.OUTSIDE));
    assertEquals(1_001, nodes.run(first, "SELECT COUNT(*) FROM t"));
  }

  /** Neither an interrupted joining nor the list that a node was started with does any harm. */
  @Test
  void theListInTheLogCountsAfterARestart() throws IOException {
    nodes.open(3, 3, 0);
    nodes.close(3);
    Joining.forgetLog(nodes.data(3)); // As if it had crashed before it had one.
    nodes.open(3, 3, 0);
    int gone = (nodes.leader() + 1) % 3;
    nodes.write(
        "ALTER DATABASE REPLACE NODE '"
            + nodes.address(gone).id()
            + "' WITH 'n4' AT '"
            + nodes.address(3).address()
            + "'");
    Set<String> now = voting(3);
    nodes.close(gone);
    for (int node = 0; node < 3; node++) {
      if (node != gone) {
        nodes.close(node);
        nodes.open(node, 0, 1, 2);
        assertEquals(now, voting(node));
      }
    }
    nodes.close(3);
    nodes.open(3, 3, 0);
    nodes.write("INSERT INTO t VALUES (1)");
    nodes.waitForCount(3, "t", 1);
  }

  /** Ratis shuts the log of a new node down if the leader falls silent while it adds that node. */
  @Test
  void aNodeWhoseAdditionWasInterruptedCanBeAddedWithoutARestart() throws IOException {
    nodes.open(3, 3, 0);
    RaftServer.Division division = nodes.log(3).client().division();
    RoleInfoProto role = division.getInfo().getRoleInfoProto();
    division.close();
    division.getStateMachine().event().notifyServerShutdown(role, false);

    LocalNodes.waitUntil(() -> {
      NodeRecovery.Health health = nodes.database(3).engine().health();
      return health.renewals() > 0 && health.standstill() == null;
    });
    nodes.write(add(3));
    nodes.write("INSERT INTO t VALUES (1)");
    nodes.waitForCount(3, "t", 1);
  }

  private MemberRole role(int node) {
    return nodes.database(node).engine().members().stream()
        .filter(Member::self)
        .map(Member::role)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aReplicaFollowsAndNeverLeads() {
    nodes.openReplica(3, 3, 0);
    assertEquals(MemberRole.OUTSIDE, role(3));
    nodes.write(add(3));
    nodes.write("INSERT INTO t VALUES (1)");
    nodes.waitForCount(3, "t", 1);
    assertEquals(MemberRole.REPLICA, role(3));
    LocalNodes.waitUntil(() ->
        nodes.run(
                nodes.leader(),
                "SELECT COUNT(*) FROM sys.replication WHERE state = 'streaming' AND"
                    + " lag_entries = 0 AND lag_millis = 0")
            == 3);
    assertEquals(
        1,
        nodes.run(
            nodes.leader(),
            "SELECT COUNT(*) FROM pg_stat_replication WHERE application_name = 'n4' AND sync_state ="
                + " 'async' AND flush_lag = INTERVAL '0' SECOND AND client_addr = '127.0.0.1'"));
    assertEquals(0, nodes.run(3, "SELECT COUNT(*) FROM pg_stat_replication"));
    assertEquals(
        1,
        nodes.run(
            3,
            "SELECT COUNT(*) FROM t WHERE pg_is_in_recovery() AND CURRENT_TIMESTAMP -"
                + " pg_last_xact_replay_timestamp() < INTERVAL '1' HOUR"));

    nodes.close(3);
    nodes.openReplica(3, 3, 0);
    nodes.write("INSERT INTO t VALUES (2)");
    try (Session session = nodes.database(3).connect("me")) {
      LocalNodes.run(session, "SET read_consistency = linearizable");
      assertEquals(2, LocalNodes.run(session, "SELECT COUNT(*) FROM t"));
    }
    nodes.close(3);
    nodes.write(drop(3));
    nodes.openReplica(3, 3, 0);
    assertEquals(MemberRole.OUTSIDE, role(3));
    assertEquals(2, nodes.run(3, "SELECT COUNT(*) FROM t"));
  }

  @Test
  void whatCannotBeIsRefusedAndNothingChanges() {
    int leader = nodes.leader();
    int follower = (leader + 1) % 3;
    DatabaseException elsewhere =
        assertThrows(DatabaseException.class, () -> nodes.run(follower, drop(leader)));
    assertEquals(SqlState.READ_ONLY_TRANSACTION, elsewhere.state());
    refused(SqlState.UNDEFINED_OBJECT, drop(3));
    refused(SqlState.INVALID_ARGUMENT, "ALTER DATABASE SPLIT SHARD 2");
    refused(SqlState.DUPLICATE_OBJECT, add(follower));
    refused(SqlState.INVALID_ARGUMENT, "ALTER DATABASE ADD NODE 'n4' AT 'nowhere'");
    refused(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, add(3));
    nodes.close(follower);
    refused(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, drop((leader + 2) % 3));
    assertEquals(Set.of("n1", "n2", "n3"), voting(nodes.leader()));
    nodes.write(drop(follower));
    nodes.write("INSERT INTO t VALUES (1)");
  }
}
