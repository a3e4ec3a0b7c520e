package io.phenixdb.server.postgres.login;

import io.phenixdb.server.postgres.message.ClientInput;
import io.phenixdb.server.postgres.message.ServerOutput;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLSocket;

/**
 * A network connection and its two directions; the one who holds it closes it.
 *
 * @param wire the socket itself, below any encryption
 * @param secure whether it is encrypted
 */
public record ClientLink(Socket wire, ClientInput input, ServerOutput output, boolean secure)
    implements AutoCloseable {

  /** The link of a socket that was accepted. */
  public static ClientLink of(Socket socket) throws IOException {
    return new ClientLink(
        socket, new ClientInput(socket), new ServerOutput(socket.getOutputStream()), false);
  }

  /** The link with encryption over it. */
  ClientLink with(SSLSocket encrypted) throws IOException {
    return new ClientLink(
        wire, new ClientInput(encrypted), new ServerOutput(encrypted.getOutputStream()), true);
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
