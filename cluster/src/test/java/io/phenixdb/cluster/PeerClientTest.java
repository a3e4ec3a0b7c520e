package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerClientTest {
  /** The context of a gRPC handler is cancelled as soon as it has answered. */
  @Test
  void aCallOutlivesTheRequestThatCausedIt(@TempDir Path folder) throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 16)) {
      List<Node> all = IntStream.range(0, 3).mapToObj(nodes::address).toList();
      try (NodeServer server =
              NodeServer.start(new ClusterOptions(folder, "n1", all, null, 500), null);
          PeerClient client = new PeerClient(all.getFirst(), server.tls())) {
        Context.CancellableContext answered = Context.current().withCancellation();
        answered.close();
        answered.run(() -> assertTrue(client.answers(true)));
      }
    }
  }
}
