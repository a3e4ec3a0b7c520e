package io.phenixdb.server.enrol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class EnrolmentTest {
  private static final String SECRET = "the secret of this cluster";
  private static final String HOST = "127.0.0.1";

  @TempDir private Path folder;
  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.now().minus(Duration.ofDays(25)));
  private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();
  private final BlockingQueue<String> audit = new LinkedBlockingQueue<>();

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T closing(T resource) {
    open.push(resource);
    return resource;
  }

  private static Node node(int id) throws IOException {
    try (ServerSocket free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      return new Node(Integer.toString(id), HOST, free.getLocalPort());
    }
  }

  private Enrolment listen(String id, List<Node> nodes, String secret) {
    return closing(
        Enrolment.listen(
            new Enrolment.Options(folder.resolve(id).resolve("cluster"), id, nodes, secret),
            now::get));
  }

  /** A cluster of one node, whose events go to {@link #audit}. */
  private Node founder() throws Exception {
    Node first = node(1);
    Enrolment enrolment = listen("1", List.of(first), SECRET);
    enrolment.certify();
    enrolment.auditTo((actor, event) -> audit.add(event));
    assertEquals("created the certificate authority", audit.take());
    return first;
  }

  private static void assertHoldsNoSecret(String capture) {
    assertTrue(capture.length() > 2_000, capture.length() + " bytes");
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16BE)) {
      assertFalse(
          capture.contains(new String(SECRET.getBytes(charset), StandardCharsets.ISO_8859_1)));
    }
  }

  @Test
  void threeNodesFormAClusterFromOneSecretAndRenewTheirCertificates() throws Exception {
    List<Node> raft = List.of(node(1), node(2), node(3));
    List<Node> ports = List.of(node(1), node(2), node(3));
    List<RecordingRelay> relays = new ArrayList<>();
    for (Node port : ports) {
      relays.add(
          closing(
              new RecordingRelay(
                  port.port(), ServerSocketFactory.getDefault(), SocketFactory.getDefault())));
    }
    List<Enrolment> enrolments = new ArrayList<>();
    for (Node own : ports) {
      List<Node> seen =
          ports.stream()
              .map(other ->
                  other.equals(own)
                      ? own
                      : new Node(other.id(), HOST, relays.get(ports.indexOf(other)).port()))
              .toList();
      enrolments.add(listen(own.id(), seen, SECRET));
    }
    List<Future<Database>> started = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Node node : raft) {
        started.add(
            threads.submit(() -> open(node, raft, enrolments.get(raft.indexOf(node)).certify())));
      }
    }
    for (Future<Database> database : started) {
      database.get().engine().catchUp(0); // needs a leader with a quorum
    }
    relays.forEach(relay -> assertHoldsNoSecret(relay.recorded()));

    Credentials second = new Credentials(folder.resolve("2/cluster"));
    X509Certificate old = second.certificate();
    assertEquals(old, shownBy(raft.get(1)));
    now.set(Instant.now());
    enrolments.get(1).renewIfDue();
    assertNotEquals(old, second.certificate());
    assertEquals(second.certificate(), shownBy(raft.get(1)));
    assertThrows(
        IOException.class,
        () -> {
          try (SSLSocket stranger = connect(AnonymousTls.context(now.get()), raft.get(1))) {
            stranger.getInputStream().readNBytes(1);
            throw new AssertionError("a node has accepted the certificate of another authority");
          }
        });
  }

  private Database open(Node node, List<Node> nodes, ClusterOptions.Tls tls) {
    Path data = folder.resolve(node.id());
    DatabaseOptions alone = DatabaseOptions.at(data);
    ClusterOptions cluster =
        new ClusterOptions(data, node.id(), nodes, tls, ClusterOptions.DEFAULT_ELECTION_MILLIS);
    return closing(
        EmbeddedDatabase.open(
            new DatabaseOptions(
                alone.storage().sharedBy(ClusterProvider.joinCluster(cluster)),
                alone.memoryBytes())));
  }

  private static SSLSocket connect(SSLContext context, Node node) throws IOException {
    SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(HOST, node.port());
    socket.startHandshake();
    return socket;
  }

  private Certificate shownBy(Node node) throws Exception {
    try (SSLSocket socket = connect(AnonymousTls.context(now.get()), node)) {
      return socket.getSession().getPeerCertificates()[0];
    }
  }

  @Test
  void wrongSecretsAreRefusedAuditedAndLimited() throws Exception {
    Node first = founder();
    Enrolment wrong = listen("2", List.of(first, node(2)), "the secret of another cluster");
    for (int i = 0; i < AttemptLimit.PER_ADDRESS; i++) {
      assertEquals("28P01", assertThrows(DatabaseException.class, wrong::certify).code());
      assertEquals("refused: the join secrets differ", audit.take());
    }
    Enrolment right = listen("3", List.of(first, node(3)), SECRET);
    assertEquals("53300", assertThrows(DatabaseException.class, right::certify).code());
    assertEquals("refused: too many failed attempts", audit.take());
    now.set(now.get().plusSeconds(60));
    right.certify();
    assertTrue(audit.take().endsWith("to node 3 at " + HOST));
    assertFalse(Files.exists(folder.resolve("2")));
  }

  @Test
  void aRelayThatTerminatesTlsIsRefusedAndSeesNoSecret() throws Exception {
    SSLContext tls = AnonymousTls.context(now.get());
    RecordingRelay relay =
        closing(
            new RecordingRelay(
                founder().port(), tls.getServerSocketFactory(), tls.getSocketFactory()));
    Enrolment joiner = listen("2", List.of(new Node("1", HOST, relay.port()), node(2)), SECRET);
    assertEquals("28000", assertThrows(DatabaseException.class, joiner::certify).code());
    assertTrue(audit.take().startsWith("refused: a relay"));
    assertTrue(relay.recorded().contains(EnrolmentPort.GREETING));
    assertHoldsNoSecret(relay.recorded());
  }

  @Test
  void malformedMessagesLeaveThePortHealthy() throws Exception {
    Node first = founder();
    Random random = new Random(1);
    for (int length : new int[] {0, 300, 5_000}) {
      try (SSLSocket socket = connect(AnonymousTls.context(now.get()), first)) {
        ProvenChannel channel = new ProvenChannel(socket);
        byte[] field = new byte[length];
        for (int i = 0; i < (length == 300 ? 6 : 1); i++) {
          random.nextBytes(field);
          channel.write(field);
        }
        assertTrue(audit.take().startsWith("refused: a "));
      }
    }
    assertTrue(Files.exists(listen("2", List.of(first, node(2)), SECRET).certify().certificate()));
  }
}
