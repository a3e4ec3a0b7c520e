package io.phenixdb.server.spi;

import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.server.limit.RequestSlots;
import io.phenixdb.storage.error.DatabaseException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Opens the port for Arrow Flight SQL. */
public interface FlightProvider {
  /**
   * Starts to listen.
   *
   * @throws DatabaseException 08006 if it cannot listen, such as on a port that is taken
   */
  Port open(Environment server);

  /** An open port. Thread-safe. */
  interface Port extends AutoCloseable {
    /** The port that it listens on. */
    int port();

    /** The number of open sessions. */
    int sessionCount();

    /** Ends idle sessions; called about twice a second. */
    void check();

    /** Stops accepting, waits for running calls as long as the limits say, and cancels the rest. */
    @Override
    void close();
  }

  /**
   * What the port shares with the rest of the server.
   *
   * @param tls null for plain text
   * @param limits returns the current limits
   */
  record Environment(
      InetSocketAddress address,
      @Nullable Tls tls,
      HeaderLogin login,
      Admission admission,
      Supplier<Limits> limits,
      MeterRegistry meters) {}

  /**
   * The server's TLS.
   *
   * @param context returns the context with the current certificate
   * @param clientCertificates whether clients must present a certificate
   */
  record Tls(Supplier<SSLContext> context, boolean clientCertificates) {}

  /**
   * The limits of the port.
   *
   * @param sessions what the other ports leave of {@code max_connections}
   * @param statements prepared statements of one session
   * @param statementMillis the longest time for a statement, 0 for the session's timeout
   * @param requestBytes the largest message of a client
   * @param idle the time after which an unused session ends; zero for never
   * @param silence the longest pause of a client within an upload
   * @param drain the time that running calls get at shutdown
   */
  record Limits(
      int sessions,
      int statements,
      long statementMillis,
      long requestBytes,
      Duration idle,
      Duration silence,
      Duration drain) {}

  /** The server's limits on concurrent requests and on the request rate. */
  interface Admission {
    /**
     * Admits a request.
     *
     * @param control whether it may use the slots that are reserved for cancelling and closing
     * @return the slot, which the caller closes
     * @throws DatabaseException 53300 if the server is busy, 53400 above the client's rate
     */
    RequestSlots.Slot admit(String clientAddress, boolean control);
  }
}
