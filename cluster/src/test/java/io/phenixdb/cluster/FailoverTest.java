package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class FailoverTest {
  private static List<String> candidates(int majority, int shard, Failover.Ballot... ballots) {
    return Stream.of(ballots)
        .filter(own ->
            Failover.wins(
                own,
                Stream.of(ballots).filter(other -> !other.equals(own)).toList(),
                majority,
                shard))
        .map(Failover.Ballot::node)
        .toList();
  }

  @Test
  void onlyTheLongestLogOfAMajorityStands() {
    Failover.Ballot first = new Failover.Ballot("a", 3, 10);
    assertEquals(List.of(), candidates(2, 0, first));
    assertEquals(List.of(), candidates(2, 0, first, new Failover.Ballot("b", 4, 11)));
    assertEquals(List.of("b"), candidates(2, 0, first, new Failover.Ballot("b", 3, 11)));
    assertEquals(List.of("a"), candidates(2, 0, first, new Failover.Ballot("b", 3, 10)));
    assertEquals(List.of("b"), candidates(2, 1, first, new Failover.Ballot("b", 3, 10)));
  }

  @Test
  @Tag("long")
  @Timeout(55) // Less than the election timeout of the followers.
  void aClosedPortStartsAnElectionWithoutRatissTimers(@TempDir Path folder) throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      nodes.useElectionMillis(2_000);
      nodes.openTogether(0, 1, 2);
      nodes.write("CREATE TABLE t AS SELECT 1 AS n");
      int leader = nodes.leader();
      for (int node : List.of((leader + 1) % 3, (leader + 2) % 3)) {
        nodes.useElectionMillis(60_000);
        nodes.close(node);
        nodes.open(node, 0, 1, 2);
        nodes.write("CREATE TABLE t" + node + " AS SELECT 1 AS n");
        nodes.waitForCount(node, "t" + node, 1);
      }
      nodes.close(leader);
      nodes.write("INSERT INTO t VALUES (2)");
      assertEquals(2, nodes.run(nodes.leader(), "SELECT COUNT(*) FROM t"));
    }
  }
}
