package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.runtime.protocol.Since;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeRevisionsTest {
  @Test
  void aNodeCountsAsOldUntilItHasNamedItsRevision() {
    Node node = new Node("n1", "127.0.0.1", 1);
    Map<Node, NodeStatus> answers = new HashMap<>();
    NodeRevisions revisions = new NodeRevisions(answers::get);
    assertEquals(0, revisions.of(node));
    answers.put(node, NodeStatus.of("database true c n1 follows votes n1=127.0.0.1:1  2 7"));
    assertEquals(0, revisions.of(node));
    answers.put(node, NodeStatus.of(NodeStatus.closed(true, "n1").toString()));
    assertEquals(Since.CURRENT, revisions.of(node));
    answers.clear();
    assertEquals(Since.CURRENT, revisions.of(node));
  }
}
