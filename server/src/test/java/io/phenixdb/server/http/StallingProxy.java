package io.phenixdb.server.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A network between the driver and a server that can stop to carry answers. */
final class StallingProxy implements AutoCloseable {
  private final ServerSocket entrance = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final int serverPort;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final CountDownLatch heldAnswer = new CountDownLatch(1);
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicBoolean answered = new AtomicBoolean(true);
  private volatile boolean stalled;

  StallingProxy(int serverPort) throws IOException {
    this.serverPort = serverPort;
    start(this::accept);
  }

  String jdbcUrl() {
    return "jdbc:phenix://127.0.0.1:" + entrance.getLocalPort();
  }

  /** How often a client has sent something after an answer, which counts its HTTP requests. */
  int requests() {
    return requests.get();
  }

  /** Holds all answers back from now on. */
  void stall() {
    stalled = true;
  }

  /** Waits until the server has given an answer that is held back. */
  void awaitHeldAnswer() throws InterruptedException {
    heldAnswer.await();
  }

  private static void start(Runnable task) {
    Thread.ofVirtual().start(task);
  }

  private void accept() {
    try {
      while (true) {
        Socket client = entrance.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        sockets.addAll(List.of(client, server));
        start(() -> carry(client, server, false));
        start(() -> carry(server, client, true));
      }
    } catch (IOException e) {
      // The test is over.
      return;
    }
  }

  private void carry(Socket from, Socket to, boolean answers) {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] bytes = new byte[8192];
      for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
        if (answered.getAndSet(answers) && !answers) {
          requests.incrementAndGet();
        }
        if (answers && stalled) {
          heldAnswer.countDown();
        } else {
          out.write(bytes, 0, count);
        }
      }
    } catch (IOException e) {
      // One side has hung up, and so does the other.
      return;
    }
  }

  @Override
  public void close() throws IOException {
    entrance.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
