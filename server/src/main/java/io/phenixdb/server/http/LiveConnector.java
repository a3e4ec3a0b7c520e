package io.phenixdb.server.http;

import io.phenixdb.server.limit.LiveSocket;
import java.net.Socket;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/** Accepts connections with TCP keepalive ({@link LiveSocket}). */
final class LiveConnector extends ServerConnector {
  LiveConnector(Server server, ConnectionFactory... protocols) {
    super(server, protocols);
  }

  @Override
  protected void configure(Socket socket) {
    super.configure(socket);
    LiveSocket.configure(socket);
  }
}
