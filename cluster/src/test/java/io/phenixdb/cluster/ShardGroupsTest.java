package io.phenixdb.cluster;

import static io.phenixdb.cluster.LocalNodes.waitUntil;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.engine.NodeChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Raft groups of shards, and the channels between their nodes. */
@Tag("long")
class ShardGroupsTest {
  @TempDir Path folder;

  @Test
  void replicasReachANodeThatWasDownAndReopenAfterARestart() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      nodes.openTogether(0, 1, 2);
      nodes.write("CREATE TABLE t (id BIGINT PRIMARY KEY)");
      int down = (nodes.leader() + 1) % 3;
      nodes.close(down);
      nodes.shards(nodes.leader()).add(2);
      nodes.open(down, 0, 1, 2);
      nodes.waitForShards(down, 2);
      assertEquals(List.of("n1", "n2", "n3"), nodes.shards(down).replicas(2));

      nodes.close();
      nodes.openTogether(0, 1, 2);
      nodes.waitForShards(0, 2);
      assertEquals(3, nodes.shards(0).list().size());
      Objects.requireNonNull(nodes.hosting(down).log(1))
          .catchUp()
          .orTimeout(2, TimeUnit.MINUTES)
          .join();
    }
  }

  @Test
  void aChannelReachesItsServiceAndEndsWithTheOtherNode() throws IOException {
    try (LocalNodes nodes = new LocalNodes(folder, 3, 4096)) {
      nodes.openTogether(0, 1, 2);
      nodes.hosting(1).answer("echo", channel -> new Listener(channel::send));
      List<byte[]> echoes = new CopyOnWriteArrayList<>();
      Listener caller = new Listener(echoes::add);
      NodeChannel channel = nodes.hosting(0).call("n2", "echo", caller);
      channel.send(new byte[] {7});
      channel.send(new byte[5 << 20]);
      waitUntil(() -> echoes.size() == 2);
      assertArrayEquals(new byte[] {7}, echoes.getFirst());
      assertEquals(5 << 20, echoes.getLast().length);

      for (String without : List.of("n3", "unknown")) {
        Listener refused = new Listener(echoes::add);
        nodes.hosting(0).call(without, "echo", refused);
        waitUntil(() -> refused.ended);
      }
      nodes.close(1);
      waitUntil(() -> caller.ended);
    }
  }

  private static final class Listener implements NodeChannel.Receiver {
    private final Consumer<byte[]> messages;
    volatile boolean ended;

    Listener(Consumer<byte[]> messages) {
      this.messages = messages;
    }

    @Override
    public void receive(byte[] message) {
      messages.accept(message);
    }

    @Override
    public void end(String reason) {
      ended = true;
    }
  }
}
