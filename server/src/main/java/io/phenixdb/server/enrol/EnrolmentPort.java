package io.phenixdb.server.enrol;

import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

/** The listener for nodes that enrol in the cluster. Thread-safe. */
final class EnrolmentPort implements AutoCloseable {
  /** The first field of a connection: the protocol and its version. */
  static final String GREETING = "phenix-enrol 1";

  /** Takes the place of the greeting when there were too many attempts. */
  static final String BUSY = "busy";

  static final String PROTOCOL = "TLSv1.3";
  static final int TIMEOUT_MILLIS = 20_000;

  private static final int MAX_CONNECTIONS = 16;
  private static final Logger LOG = System.getLogger(EnrolmentPort.class.getName());

  private final Enrolment node;
  private final SSLServerSocket listener;
  private final AttemptLimit limit = new AttemptLimit();
  private final Semaphore places = new Semaphore(MAX_CONNECTIONS);

  EnrolmentPort(Enrolment node, SSLContext tls, InetSocketAddress address) throws IOException {
    this.node = node;
    this.listener =
        (SSLServerSocket)
            tls.getServerSocketFactory()
                .createServerSocket(address.getPort(), 0, address.getAddress());
    listener.setEnabledProtocols(new String[] {PROTOCOL});
  }

  void start() {
    Thread.ofPlatform().daemon().name("phenix-enrolment").start(this::accept);
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        SSLSocket socket = (SSLSocket) listener.accept();
        if (places.tryAcquire()) {
          Thread.ofVirtual().start(() -> serveInTime(socket));
        } else {
          socket.close();
        }
      } catch (IOException e) {
        LOG.log(Level.DEBUG, "no connection was accepted: {0}", e.getMessage());
      }
    }
  }

  /** Interrupting a virtual thread closes its socket, so a slow client cannot keep its place. */
  private void serveInTime(SSLSocket socket) {
    Thread serving = Thread.ofVirtual().start(() -> serve(socket));
    try {
      serving.join(TIMEOUT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      serving.interrupt();
      places.release();
    }
  }

  private void serve(SSLSocket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      socket.startHandshake();
      ProvenChannel channel = new ProvenChannel(socket);
      AttemptLimit.Attempt attempt =
          new AttemptLimit.Attempt(socket.getInetAddress().getHostAddress(), node.now());
      if (limit.begin(attempt)) {
        enrol(channel, attempt);
        return;
      }
      if (limit.shouldReport(attempt.at())) {
        node.audit(attempt.address(), "refused: too many failed attempts");
      }
      channel.write(BUSY);
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "a connection for enrolment has ended: {0}", e.getMessage());
    }
  }

  private void enrol(ProvenChannel channel, AttemptLimit.Attempt attempt) {
    try {
      channel.write(GREETING);
      channel.prove(ProvenChannel.Side.MEMBER, node.secret());
      limit.succeeded(attempt);
      String id = channel.readText();
      String host = channel.readText();
      PublicKey key =
          KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(channel.read()));
      if (!(node.authority() instanceof Authority authority)) {
        channel.write(new byte[0]);
        return;
      }
      X509Certificate certificate = authority.issue(id, host, key, node.now());
      node.audit(
          attempt.address(),
          "issued certificate "
              + certificate.getSerialNumber().toString(16)
              + " to node "
              + id
              + " at "
              + host);
      channel.write(certificate.getEncoded());
      channel.write(authority.certificate().getEncoded());
      channel.write(authority.key().getEncoded());
    } catch (IOException e) {
      node.audit(attempt.address(), "refused: the connection has ended");
    } catch (GeneralSecurityException | DatabaseException e) {
      node.audit(attempt.address(), "refused: " + e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
