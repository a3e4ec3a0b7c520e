package io.phenixdb.server.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.server.spi.FlightProvider;
import io.phenixdb.server.spi.HeaderLogin;
import io.phenixdb.server.spi.OptionalModules;
import java.net.InetSocketAddress;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/** The port for Arrow Flight SQL under the options of the whole server. Thread-safe. */
final class FlightPort {
  private final Supplier<ServerOptions> options;
  private final IntSupplier otherConnections;
  private volatile FlightProvider.@Nullable Port open;

  /**
   * A port that does not listen yet.
   *
   * @param options returns the current options
   * @param otherConnections counts the connections of the other ports
   */
  FlightPort(Supplier<ServerOptions> options, IntSupplier otherConnections) {
    this.options = options;
    this.otherConnections = otherConnections;
  }

  /** Starts to listen if the options ask for the port. */
  void listen(
      HeaderLogin login,
      AdmissionHandler admission,
      SslContextFactory.@Nullable Server tls,
      MeterRegistry meters) {
    ServerOptions first = options.get();
    int port = first.interfaces().flightPort();
    if (port == ServerOptions.NO_PORT) {
      return;
    }
    open =
        OptionalModules.load(FlightProvider.class, "--flight-port", "phenix-arrow")
            .open(
                new FlightProvider.Environment(
                    new InetSocketAddress(first.host(), port),
                    tls == null
                        ? null
                        : new FlightProvider.Tls(tls::getSslContext, tls.getNeedClientAuth()),
                    login,
                    admission::admit,
                    this::limits,
                    meters));
    meters.gauge("phenix.flight.sessions", this, FlightPort::sessionCount);
  }

  private FlightProvider.Limits limits() {
    ServerOptions now = options.get();
    return new FlightProvider.Limits(
        Math.max(0, now.limits().connections() - otherConnections.getAsInt()),
        now.limits().statements(),
        now.limits().statementMillis(),
        Math.min(now.maxRequestBytes(), HeapLimits.REQUEST_BYTES),
        now.idleConnection(),
        now.silence(),
        now.drain());
  }

  /** The port that it listens on, or {@link ServerOptions#NO_PORT}. */
  int port() {
    return open instanceof FlightProvider.Port port ? port.port() : ServerOptions.NO_PORT;
  }

  int sessionCount() {
    return open instanceof FlightProvider.Port port ? port.sessionCount() : 0;
  }

  void check() {
    if (open instanceof FlightProvider.Port port) {
      port.check();
    }
  }

  void close() {
    if (open instanceof FlightProvider.Port port) {
      port.close();
    }
  }
}
