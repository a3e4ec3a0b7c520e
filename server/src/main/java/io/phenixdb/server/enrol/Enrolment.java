package io.phenixdb.server.enrol;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Gets a node its certificate, renews it, and enrols other nodes. Thread-safe.
 *
 * <p>Every enrolled node holds the key of the authority, so enrolment and renewal survive the loss
 * of any node. The first node creates the authority once all others have said that they have none.
 */
public final class Enrolment implements AutoCloseable {
  private static final int MIN_SECRET_CHARACTERS = 16;
  private static final int MAX_WAITING_EVENTS = 1_000;
  private static final int ROUNDS_A_REPORT = 20;
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Keeps a node below the limit of another that has a wrong secret. */
  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(15);

  private static final Duration RENEWAL_CHECK = Duration.ofHours(1);
  private static final Logger LOG = System.getLogger(Enrolment.class.getName());

  private final Options options;
  private final InstantSource clock;
  private final Credentials credentials;
  private final SSLContext tls;
  private final EnrolmentPort port;
  private volatile Runnable onFailure = () -> {};
  private final Scheduler renewal = new Scheduler(() -> this.onFailure.run());
  private final List<Map.Entry<String, String>> waitingEvents = new ArrayList<>();
  private @Nullable BiConsumer<String, String> auditTrail;
  private volatile @Nullable Authority authority;

  /**
   * How a node enrols.
   *
   * @param folder where it keeps its keys and certificates
   * @param nodes this one and others, with the ports of their enrolment
   */
  public record Options(Path folder, String nodeId, List<Node> nodes, String secret) {
    public Options {
      nodes = List.copyOf(nodes);
      if (secret.length() < MIN_SECRET_CHARACTERS) {
        throw new IllegalArgumentException(
            "the join secret needs at least " + MIN_SECRET_CHARACTERS + " characters");
      }
      if (nodes.stream().noneMatch(node -> node.id().equals(nodeId))) {
        throw new IllegalArgumentException("node " + nodeId + " is not among the nodes");
      }
    }

    Node self() {
      return nodes.stream().filter(node -> node.id().equals(nodeId)).findAny().orElseThrow();
    }

    @Override
    public String toString() {
      return "the enrolment of node " + nodeId;
    }
  }

  private Enrolment(Options options, InstantSource clock)
      throws IOException, GeneralSecurityException {
    this.options = options;
    this.clock = clock;
    this.credentials = new Credentials(options.folder());
    this.authority = credentials.authority();
    this.tls = AnonymousTls.context(clock.instant());
    this.port =
        new EnrolmentPort(
            this,
            tls,
            new InetSocketAddress(
                InetAddress.getByName(options.self().host()), options.self().port()));
  }

  /**
   * Starts to answer other nodes. The caller closes it.
   *
   * @throws DatabaseException 58030 if the port is taken or the node's files cannot be read
   */
  public static Enrolment listen(Options options, InstantSource clock) {
    try {
      Enrolment enrolment = new Enrolment(options, clock);
      enrolment.port.start();
      return enrolment;
    } catch (IOException | GeneralSecurityException e) {
      throw failed("start enrolment at " + options.self().address(), e);
    }
  }

  /**
   * Waits until this node has a valid certificate, and renews it from then on.
   *
   * @throws DatabaseException 28P01 for a wrong secret, 28000 if a relay terminates TLS
   */
  public ClusterOptions.Tls certify() throws InterruptedException {
    try {
      KeyPair keys = Authority.newKeys();
      for (int round = 0; authority == null; round++) {
        Thread.sleep(askAll(keys, round % ROUNDS_A_REPORT == 0 ? Level.INFO : Level.DEBUG));
      }
    } catch (IOException | GeneralSecurityException e) {
      throw failed("store the certificate in " + options.folder(), e);
    }
    renewIfDue();
    renewal.repeat("certificate-renewal", RENEWAL_CHECK.toMillis(), this::renewIfDue);
    return credentials.files();
  }

  /** Asks each other node once; returns the pause before the next round. */
  private Duration askAll(KeyPair keys, Level report) throws IOException, GeneralSecurityException {
    List<Node> others =
        options.nodes().stream().filter(node -> !node.equals(options.self())).toList();
    int withoutAuthority = 0;
    DatabaseException refusal = null;
    for (Node other : others) {
      Issued issued;
      try {
        issued = ask(other, keys.getPublic());
      } catch (IOException e) {
        LOG.log(
            report,
            "waiting to enrol with node {0} ({1}): {2}",
            other.id(),
            other.address(),
            e.getMessage());
        continue;
      } catch (DatabaseException e) {
        refusal =
            new DatabaseException(
                e.state(),
                "cannot enrol with node "
                    + other.id()
                    + " ("
                    + other.address()
                    + "): "
                    + e.getMessage(),
                e);
        LOG.log(Level.WARNING, refusal.getMessage());
        continue;
      }
      if (issued != null) {
        return adopt(issued, keys, "enrolled with node " + other.id());
      }
      withoutAuthority++;
    }
    if (refusal != null && withoutAuthority == 0) {
      throw refusal;
    }
    if (withoutAuthority == others.size() && options.nodes().getFirst().equals(options.self())) {
      Authority created = Authority.create(now());
      X509Certificate own =
          created.issue(options.nodeId(), options.self().host(), keys.getPublic(), now());
      return adopt(new Issued(own, created), keys, "created the certificate authority");
    }
    return refusal == null ? PAUSE : PAUSE_AFTER_REFUSAL;
  }

  private record Issued(X509Certificate certificate, Authority authority) {}

  private Duration adopt(Issued issued, KeyPair keys, String event)
      throws IOException, GeneralSecurityException {
    credentials.store(issued.authority(), keys.getPrivate(), issued.certificate());
    authority = issued.authority();
    audit("node " + options.nodeId(), event);
    return Duration.ZERO;
  }

  /** Null if the other node has no authority yet. */
  private @Nullable Issued ask(Node other, PublicKey key)
      throws IOException, GeneralSecurityException {
    try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket()) {
      socket.setEnabledProtocols(new String[] {EnrolmentPort.PROTOCOL});
      socket.setSoTimeout(EnrolmentPort.TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      socket.connect(
          new InetSocketAddress(other.host(), other.port()), EnrolmentPort.TIMEOUT_MILLIS);
      ProvenChannel channel = new ProvenChannel(socket);
      String greeting = channel.readText();
      if (!greeting.equals(EnrolmentPort.GREETING)) {
        throw greeting.equals(EnrolmentPort.BUSY)
            ? new DatabaseException(
                SqlState.TOO_MANY_CONNECTIONS,
                "too many attempts have failed; try again in a minute")
            : new DatabaseException(SqlState.PROTOCOL_VIOLATION, "it speaks another protocol");
      }
      channel.prove(ProvenChannel.Side.JOINER, options.secret());
      channel.write(options.nodeId());
      channel.write(options.self().host());
      channel.write(key.getEncoded());
      byte[] certificate = channel.read();
      if (certificate.length == 0) {
        return null;
      }
      X509Certificate issuer = Authority.decode(channel.read());
      PrivateKey issuerKey =
          KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(channel.read()));
      return new Issued(Authority.decode(certificate), new Authority(issuerKey, issuer));
    }
  }

  /** Renews the certificate in the last third of its lifetime, or if it names another host. */
  void renewIfDue() {
    try {
      X509Certificate old = credentials.certificate();
      X509Certificate renewed =
          Objects.requireNonNull(authority)
              .issue(options.nodeId(), options.self().host(), old.getPublicKey(), now());
      boolean moved =
          !List.copyOf(old.getSubjectAlternativeNames())
              .equals(List.copyOf(renewed.getSubjectAlternativeNames()));
      if (moved
          || now()
              .plus(Authority.NODE_LIFETIME.dividedBy(3))
              .isAfter(old.getNotAfter().toInstant())) {
        credentials.store(renewed);
        audit(
            "node " + options.nodeId(),
            "renewed its certificate until " + renewed.getNotAfter().toInstant());
      }
    } catch (IOException | GeneralSecurityException e) {
      throw failed("renew the certificate in " + options.folder(), e);
    }
  }

  /**
   * Passes actor and text of each event to the audit trail, beginning with those from before the
   * database was open.
   */
  public synchronized void auditTo(BiConsumer<String, String> trail) {
    auditTrail = trail;
    waitingEvents.forEach(event -> trail.accept(event.getKey(), event.getValue()));
    waitingEvents.clear();
  }

  synchronized void audit(String actor, String event) {
    LOG.log(Level.INFO, "enrolment: {0}: {1}", actor, event);
    if (auditTrail != null) {
      auditTrail.accept(actor, event);
    } else if (waitingEvents.size() < MAX_WAITING_EVENTS) {
      waitingEvents.add(Map.entry(actor, event));
    }
  }

  @Nullable Authority authority() {
    return authority;
  }

  String secret() {
    return options.secret();
  }

  Instant now() {
    return clock.instant();
  }

  private static DatabaseException failed(String what, Exception cause) {
    return new DatabaseException(
        SqlState.IO_ERROR, "cannot " + what + ": " + cause.getMessage(), cause);
  }

  @Override
  public void close() {
    renewal.close();
    try {
      port.close();
    } catch (IOException e) {
      throw failed("close the port of enrolment", e);
    }
  }

  /** Reports each failed renewal from now on. */
  public void countFailuresWith(Runnable counter) {
    onFailure = counter;
  }
}
