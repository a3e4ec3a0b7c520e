package io.phenixdb.server.http;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.jspecify.annotations.Nullable;

/**
 * Lets the thread that has answered a request wait briefly for the next one on the same socket. A
 * busy client then keeps its thread. Handing each request over from Jetty's selector takes longer
 * than a lookup by key. Confined to one thread.
 */
final class InputWait implements AutoCloseable {
  /** How many threads may wait at a time. Other connections wait in Jetty's selector. */
  static final int MAX_THREADS = 16;

  private static final long WAIT_MILLIS = 20;
  private static final Logger LOG = System.getLogger(InputWait.class.getName());

  private final EndPoint endPoint;
  private final Semaphore places;
  private boolean hasPlace;
  private @Nullable Selector selector;

  /**
   * A wait that holds no resources yet.
   *
   * @param places shared by the connections of a server
   */
  InputWait(EndPoint endPoint, Semaphore places) {
    this.endPoint = endPoint;
    this.places = places;
  }

  /** Returns true when there is something to read, and false when Jetty has to wait for it. */
  boolean await() {
    hasPlace = hasPlace || places.tryAcquire();
    if (!hasPlace) {
      return false;
    }
    try {
      return selector().select(_ -> {}, WAIT_MILLIS) > 0;
    } catch (IOException | CancelledKeyException e) {
      return false; // Jetty notices by itself that the socket is closed.
    }
  }

  private Selector selector() throws IOException {
    Selector opened = selector;
    if (opened == null) {
      opened = Selector.open();
      selector = opened;
      EndPoint network =
          endPoint instanceof SslConnection.DecryptedEndPoint secured
              ? secured.getSslConnection().getEndPoint()
              : endPoint;
      ((SelectableChannel) network.getTransport()).register(opened, SelectionKey.OP_READ);
    }
    return opened;
  }

  @Override
  public void close() {
    if (hasPlace) {
      places.release();
    }
    try {
      if (selector != null) {
        selector.close();
      }
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "a selector did not close: {0}", e.getMessage());
    }
  }
}
