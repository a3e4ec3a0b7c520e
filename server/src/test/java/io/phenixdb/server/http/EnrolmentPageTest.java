package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.enrol.Enrolment;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("long")
class EnrolmentPageTest {
  private static final String COMMAND = "./phenix server --data DIR ";
  private static final int PORT_OFFSET = 100;

  @TempDir private Path folder;

  private static String lineAfter(String start, List<String> page) {
    return page.stream()
        .filter(line -> line.startsWith(start))
        .findFirst()
        .orElseThrow()
        .substring(start.length());
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Test
  void theFlagsOfTheManualGiveThreeNodesOneAuthority() throws Exception {
    List<String> page = Files.readAllLines(Path.of("../docs/operations/enrolment.md"));
    Path secret = Files.writeString(folder.resolve("join.secret"), "a secret of some length\n");
    String nodes = lineAfter("NODES=", page);
    for (int id = 1; id <= 3; id++) {
      nodes = nodes.replace("db" + id + ":7001", "127.0.0.1:" + (freePort() - PORT_OFFSET));
    }
    List<Enrolment> started = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Callable<ClusterOptions.Tls>> enrolments = new ArrayList<>();
      for (int id = 1; id <= 3; id++) {
        String[] arguments =
            lineAfter(COMMAND, page)
                .replace("--node-id 1", "--node-id " + id)
                .replace("$NODES", nodes)
                .split(" ", -1);
        arguments[List.of(arguments).indexOf("join.secret")] = secret.toString();
        Enrolment node =
            CommandLine.populateCommand(new ClusterFlags(), arguments)
                .enrolment(DatabaseOptions.at(folder.resolve("node" + id)).storage());
        started.add(node);
        enrolments.add(node::certify);
      }
      Set<String> authorities = new HashSet<>();
      Set<String> certificates = new HashSet<>();
      for (Future<ClusterOptions.Tls> files : threads.invokeAll(enrolments)) {
        authorities.add(Files.readString(files.get().authority()));
        certificates.add(Files.readString(files.get().certificate()));
      }
      assertEquals(1, authorities.size());
      assertEquals(3, certificates.size());
    } finally {
      started.forEach(Enrolment::close);
    }
  }
}
