package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader needs a quorum for each linearizable read. */
@Tag("long")
class LinearizableReadTest {
  @TempDir private Path folder;

  @Test
  void aLeaderWithoutAQuorumAnswersNoRead() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      nodes.useElectionMillis(3_000);
      nodes.openTogether(0, 1, 2);
      nodes.write("CREATE TABLE t (id INT)");
      int leader = nodes.leader();
      LogClient log = nodes.log(leader).client();
      log.catchUp().join();

      // Ratis would still answer here: by its lease, or by an earlier confirmation.
      nodes.close((leader + 1) % 3);
      nodes.close((leader + 2) % 3);
      CompletableFuture<?> read = log.catchUp();
      LocalNodes.waitUntil(() -> read.isDone() || !nodes.database(leader).engine().mayWrite());
      assertFalse(read.isDone());
      assertFalse(nodes.database(leader).engine().isCurrent());

      nodes.open((leader + 1) % 3, 0, 1, 2);
      LocalNodes.waitUntil(read::isDone);
      LocalNodes.waitUntil(nodes.database(leader).engine()::isCurrent);
    }
  }

  @Test
  void nodesInALaterTermConfirmNothing() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      nodes.openTogether(0, 1, 2);
      nodes.write("CREATE TABLE t (id INT)");
      for (int node = 0; node < 3; node++) {
        nodes.waitForCount(node, "t", 0);
      }
      String cluster =
          nodes.log(0).client().division().getGroup().getGroupId().getUuid().toString();
      List<NodeList> voters = List.of(nodes.log(0).knownNodes());
      try (PeerConnections peers = new PeerConnections(null)) {
        TermQuorum quorum = new TermQuorum("n1", cluster, 0, peers);
        TermQuorum foreign = new TermQuorum("n1", "another", 0, peers);
        LocalNodes.waitUntil(() -> quorum.confirm(nodes.term(0), voters).join());
        assertFalse(quorum.confirm(0, voters).join());
        assertFalse(foreign.confirm(nodes.term(0), voters).join());
      }
    }
  }
}
