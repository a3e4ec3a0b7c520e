package io.phenixdb.sqltests.network;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy between two nodes. During a network partition it delivers nothing, not even the end
 * of a connection. Thread-safe.
 */
final class Relay implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private final ServerSocket listening;
  private final Direction there;
  private final Direction back;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  /** Listens at an address, for the same port of 127.0.0.1. */
  Relay(InetAddress address, int port, Direction there, Direction back) throws IOException {
    this.listening = new ServerSocket(port, 0, address);
    this.there = there;
    this.back = back;
    Thread.startVirtualThread(this::acceptAll);
  }

  private void acceptAll() {
    try {
      while (true) {
        Socket caller = listening.accept();
        Thread.startVirtualThread(() -> connect(caller));
      }
    } catch (IOException closed) {
      reset();
    }
  }

  private void connect(Socket caller) {
    sockets.add(caller);
    try {
      there.pass();
      back.pass();
      Socket called = new Socket(Network.HOME, listening.getLocalPort());
      sockets.add(called);
      Thread.startVirtualThread(() -> pump(called, back, caller));
      pump(caller, there, called);
    } catch (IOException | InterruptedException e) {
      end(caller);
    }
  }

  private void pump(Socket from, Direction way, Socket to) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      while (true) {
        int count = in.read(buffer);
        way.pass();
        if (count < 0) {
          return;
        }
        out.write(buffer, 0, count);
      }
    } catch (IOException | InterruptedException e) {
      // One side has gone, which the other one notices by the end of its connection.
    } finally {
      end(from);
      end(to);
    }
  }

  /** Ends the connections if one of their ways is cut: what waits in them is lost. */
  void resetIfCut() {
    if (there.isCut() || back.isCut()) {
      reset();
    }
  }

  private void reset() {
    sockets.forEach(this::end);
  }

  private void end(Socket socket) {
    sockets.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      // It is of no use either way.
    }
  }

  @Override
  public void close() throws IOException {
    listening.close();
  }
}
