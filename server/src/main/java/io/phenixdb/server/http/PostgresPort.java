package io.phenixdb.server.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Login;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.server.limit.ClientRates;
import io.phenixdb.server.postgres.PostgresLimits;
import io.phenixdb.server.postgres.PostgresOptions;
import io.phenixdb.server.postgres.PostgresServer;
import io.phenixdb.server.postgres.login.SocketTls;
import io.phenixdb.server.postgres.session.SessionLimits;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/** Opens the port for PostgreSQL's clients under the options of the whole server. Stateless. */
final class PostgresPort {
  private PostgresPort() {}

  /**
   * Starts to listen.
   *
   * @param otherConnections counts the connections of the other ports
   * @param options as they are at the time
   * @param tls where certificates are taken from, or null for none
   * @param meters where requests are counted, as {@code phenix.postgres.requests}
   */
  static PostgresServer open(
      Database database,
      Login login,
      IntSupplier otherConnections,
      Supplier<ServerOptions> options,
      SslContextFactory.@Nullable Server tls,
      ClientRates rates,
      MeterRegistry meters) {
    ServerOptions first = options.get();
    Timer requests =
        Timer.builder("phenix.postgres.requests")
            .description("Time to answer a request of PostgreSQL's clients")
            .register(meters);
    return PostgresServer.start(
        database,
        login,
        new PostgresOptions(
            first.host(),
            first.postgresPort(),
            tls == null ? null : new SocketTls(tls::getSslContext, tls.getNeedClientAuth()),
            () -> limits(options.get(), otherConnections.getAsInt()),
            rates,
            () -> options.get().drain(),
            nanos -> requests.record(nanos, TimeUnit.NANOSECONDS)));
  }

  private static PostgresLimits limits(ServerOptions options, int otherConnections) {
    ServerLimits limits = options.limits();
    return new PostgresLimits(
        Math.max(0, limits.connections() - otherConnections),
        limits.requests(),
        limits.clientRequestsPerSecond(),
        options.idleConnection(),
        new SessionLimits(
            Math.min(options.maxRequestBytes(), HeapLimits.REQUEST_BYTES),
            limits.statements(),
            limits.statementMillis()));
  }
}
