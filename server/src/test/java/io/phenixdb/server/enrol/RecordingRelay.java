package io.phenixdb.server.enrol;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;

/** Passes connections on to a port of the loopback address, and records both directions. */
final class RecordingRelay implements AutoCloseable {
  private final ServerSocket listener;
  private final ByteArrayOutputStream recorded = new ByteArrayOutputStream();

  /** With the factories of TLS, the relay terminates TLS and records what is inside. */
  RecordingRelay(int target, ServerSocketFactory front, SocketFactory back) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    listener = front.createServerSocket(0, 0, loopback);
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          while (!listener.isClosed()) {
            try {
              Socket client = listener.accept();
              Socket server = back.createSocket(loopback, target);
              Thread.ofPlatform().daemon().start(() -> copy(client, server));
              Thread.ofPlatform().daemon().start(() -> copy(server, client));
            } catch (IOException closed) {
              return;
            }
          }
        });
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[8_192];
    try {
      for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
        recorded.write(buffer, 0, length);
        to.getOutputStream().write(buffer, 0, length);
      }
      to.shutdownOutput();
    } catch (IOException ended) {
      return;
    }
  }

  int port() {
    return listener.getLocalPort();
  }

  String recorded() {
    return recorded.toString(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
