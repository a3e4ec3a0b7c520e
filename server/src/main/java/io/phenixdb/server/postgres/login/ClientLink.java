package io.phenixdb.server.postgres.login;

import io.phenixdb.executor.expression.ClientSocket;
import io.phenixdb.server.postgres.message.ClientInput;
import io.phenixdb.server.postgres.message.ServerOutput;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A network connection and its two directions; the one who holds it closes it.
 *
 * @param wire the socket itself, below any encryption
 * @param tls null unless it is encrypted
 */
public record ClientLink(
    Socket wire, ClientInput input, ServerOutput output, @Nullable SSLSession tls)
    implements AutoCloseable {

  /** The link of a socket that was accepted. */
  public static ClientLink of(Socket socket) throws IOException {
    return new ClientLink(
        socket, new ClientInput(socket), new ServerOutput(socket.getOutputStream()), null);
  }

  /** The link with encryption over it. */
  ClientLink with(SSLSocket encrypted) throws IOException {
    return new ClientLink(
        wire,
        new ClientInput(encrypted),
        new ServerOutput(encrypted.getOutputStream()),
        encrypted.getSession());
  }

  /** Whether it is encrypted. */
  public boolean secure() {
    return tls != null;
  }

  /** What the catalog shows of it. */
  public ClientSocket describe(boolean offersTls) {
    return new ClientSocket(
        (InetSocketAddress) wire.getRemoteSocketAddress(),
        (InetSocketAddress) wire.getLocalSocketAddress(),
        tls == null
            ? null
            : new ClientSocket.Tls(tls.getProtocol(), tls.getCipherSuite(), certificate(tls)),
        offersTls);
  }

  private static @Nullable X509Certificate certificate(SSLSession session) {
    try {
      return session.getPeerCertificates()[0] instanceof X509Certificate own ? own : null;
    } catch (SSLPeerUnverifiedException none) {
      return null;
    }
  }

  /** Makes the reader see the end of the stream. */
  public void endInput() {
    try {
      wire.shutdownInput();
    } catch (IOException e) {
      // It has ended already.
      return;
    }
  }

  @Override
  public void close() {
    try {
      wire.close();
    } catch (IOException e) {
      // It cannot be used any more, which is what was wanted.
      return;
    }
  }
}
