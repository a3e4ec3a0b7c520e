package io.phenixdb.sqltests.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.server.demo.LocalCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkTest {
  @TempDir private Path folder;

  @Test
  void aWayIsCutInOneDirection() throws IOException {
    assumeTrue(Network.isPossible(), "this machine has one loopback address only");
    try (ServerSocket second = new ServerSocket(0, 1, InetAddress.getByName(Network.HOME));
        Network network =
            new Network(
                folder, List.of(LocalCluster.freePorts(1).getFirst(), second.getLocalPort()));
        Socket first = new Socket(Network.relay(0, 1), second.getLocalPort());
        Socket accepted = second.accept()) {
      network.cut(0, 1);
      first.getOutputStream().write(1);
      accepted.getOutputStream().write(2);
      assertEquals(2, first.getInputStream().read());
      network.heal(true);
      assertEquals(1, accepted.getInputStream().read());

      network.cut(0, 1);
      first.getOutputStream().write(3);
      network.heal(false);
      assertEquals(-1, accepted.getInputStream().read());
    }
  }
}
