package io.phenixdb.server.http;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.phenixdb.executor.connection.avatica.ConnectionLimits;
import io.phenixdb.executor.connection.avatica.FrameService;
import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.LoginRule;
import io.phenixdb.executor.setting.SettingSource;
import io.phenixdb.server.limit.ClientRates;
import io.phenixdb.server.monitoring.HealthChecks;
import io.phenixdb.server.monitoring.ObservationHandler;
import io.phenixdb.server.monitoring.ProcessMeters;
import io.phenixdb.server.monitoring.RequestObserver;
import io.phenixdb.server.monitoring.Tracing;
import io.phenixdb.server.oidc.OpenIdProvider;
import io.phenixdb.server.postgres.PostgresServer;
import io.phenixdb.server.rest.ApiDescription;
import io.phenixdb.server.rest.GraphQlEndpoint;
import io.phenixdb.server.rest.SqlEndpoint;
import io.phenixdb.server.spi.HeaderLogin;
import io.phenixdb.server.telemetry.TelemetryEndpoint;
import io.phenixdb.server.web.BrowserWatch;
import io.phenixdb.server.web.ConsoleApi;
import io.phenixdb.server.web.ConsoleFiles;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.calcite.avatica.Meta.ConnectionHandle;
import org.apache.calcite.avatica.remote.LocalService;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnection;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.server.handler.HandlerList;
import org.eclipse.jetty.server.handler.StatisticsHandler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/**
 * A server of one database. It does not own the database: the caller closes that after the server.
 * Thread-safe.
 */
public final class PhenixServer implements AutoCloseable {
  /** An access token that lists hundreds of groups must fit. */
  private static final int REQUEST_HEADER_BYTES = 64 << 10;

  /** A client that sends or reads more slowly is cut off; so it cannot keep a thread for long. */
  private static final int MIN_BYTES_PER_SECOND = 1024;

  private static final long STALLED_CLIENT_MILLIS = 30_000;

  /** How often clients are looked for that are gone. */
  private static final long PRESENCE_MILLIS = 500;

  /** How often connections are looked for that idle too long. */
  private static final long MAX_EXPIRY_MILLIS = 30_000;

  /** How often it is looked for certificates that were renewed. */
  private static final long CERTIFICATES_MILLIS = 10_000;

  /** How long cancelled requests may take to answer when the server stops. */
  private static final long ANSWER_MILLIS = 5_000;

  private static final Logger LOG = System.getLogger(PhenixServer.class.getName());

  private final Server server;
  private final ServerConnector connector;
  private final String host;
  private final boolean secure;
  private final PhenixMeta meta;
  private final Database database;
  private final ServerSettings settings;
  private final HttpThreads threads;
  private final PrometheusMeterRegistry prometheus;
  private final ProcessMeters processMeters;
  private final @Nullable Tracing tracing;
  private final ScheduledExecutorService expiry;
  private final @Nullable CertificateWatch certificates;
  private final ClientPresence clients = new ClientPresence(this::endAbandoned, System::nanoTime);
  private final ClientRates rates = new ClientRates(System::nanoTime);
  private final SslContextFactory.@Nullable Server tlsContext;
  private final HeaderLogin login;
  private final AdmissionHandler admission;
  private final FlightPort flight;
  private volatile @Nullable PostgresServer postgres;
  private final AtomicBoolean closed = new AtomicBoolean();

  private PhenixServer(
      Database database, ServerOptions options, OpenIdProvider.@Nullable Options provider) {
    this.database = database;
    this.settings = new ServerSettings(database.settings(), options, this::followSettings);
    this.host = options.host();
    this.secure = options.tls() != null;
    LoginRule rule = options.isLocal() ? LoginRule.SERVER : LoginRule.NETWORK;
    this.meta = new PhenixMeta(database, rule, this::connectionLimits);
    if (provider != null) {
      meta.login().trust(new OpenIdProvider(provider, database.clock()));
    }
    this.login = new HeaderLogin(database, meta.login());
    this.flight =
        new FlightPort(settings::options, () -> meta.connectionCount() + postgresConnections());
    LongSupplier timeoutMillis = () -> settings.options().limits().statementMillis();
    GraphQlEndpoint graphQl =
        new GraphQlEndpoint(options.interfaces().graphQl(), login, timeoutMillis);
    this.prometheus = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    if (database.metrics() instanceof CompositeMeterRegistry composite) {
      composite.add(prometheus);
    }
    prometheus.gauge("phenix.server.connections", meta, PhenixMeta::connectionCount);
    this.processMeters = new ProcessMeters(prometheus, database.engine().directory());
    this.threads = new HttpThreads(() -> settings.options().limits());
    server = new Server(threads.pool());
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    http.setRequestHeaderSize(REQUEST_HEADER_BYTES);
    ServerTls tls = options.tls();
    SslContextFactory.Server context = tls == null ? null : tls.contextFactory();
    this.tlsContext = context;
    StatisticsHandler draining = new StatisticsHandler();
    this.admission =
        new AdmissionHandler(() -> settings.options().limits(), rates, threads.slots());
    FrameService frames = new FrameService(meta);
    ConsoleApi console =
        new ConsoleApi(
            database, meta, () -> settings.options().silence(), PhenixServer::watchBrowser);
    TelemetryEndpoint telemetry =
        new TelemetryEndpoint(
            login,
            database.clock(),
            new TelemetryEndpoint.Limits(() -> settings.options().maxRequestBytes(), timeoutMillis),
            prometheus);
    CallerHandler caller = new CallerHandler();
    caller.setHandler(
        new HandlerList(
            new FrameHandler(frames),
            console,
            new SqlEndpoint(login, timeoutMillis),
            graphQl,
            telemetry,
            new AvaticaEndpoint(new LocalService(meta))));
    admission.setHandler(caller);
    HandlerList handlers =
        new HandlerList(
            new CrossSiteHandler(
                () -> meta.login().isOpen() || database.engine().catalog().access().isOpen()),
            new ConsoleFiles(),
            new ApiDescription(),
            new ObservationHandler(prometheus, new HealthChecks(database.engine())),
            new RequestLimitHandler(() -> settings.options().maxRequestBytes()),
            admission);
    StalledClientHandler stalled =
        new StalledClientHandler(STALLED_CLIENT_MILLIS, MIN_BYTES_PER_SECOND, System::nanoTime);
    stalled.setHandler(handlers);
    RequestObserver observer = new RequestObserver(prometheus);
    observer.setHandler(stalled);
    URI collector = options.traces();
    this.tracing = collector == null ? null : new Tracing(collector, System.getenv());
    if (tracing != null) {
      tracing.setHandler(stalled);
      observer.setHandler(tracing);
      database.onNotedStatement(tracing::statement);
    }
    PlainRequests plain =
        new PlainRequests(
            frames,
            new PlainRequests.Rules(admission, stalled, observer),
            bytes -> bytes <= settings.options().maxRequestBytes());
    handlers.addHandler(plain);
    // Spans are made by a handler, so a server that traces takes no shortcut.
    SteadyConnection.Factory connections =
        new SteadyConnection.Factory(http, clients, tracing == null ? plain : null);
    connector = new LiveConnector(server, protocols(context, http, connections));
    connector.setHost(options.host());
    connector.setPort(options.port());
    connector.setIdleTimeout(TimeUnit.MINUTES.toMillis(10));
    server.addConnector(connector);
    draining.setHandler(observer);
    server.setHandler(draining);
    ErrorHandler errors = new ErrorHandler();
    errors.setShowStacks(false);
    server.setErrorHandler(errors);
    server.setStopTimeout(drainMillis() + ANSWER_MILLIS);
    expiry =
        Executors.newSingleThreadScheduledExecutor(
            runnable -> Thread.ofPlatform().daemon().name("phenix-expiry").unstarted(runnable));
    long periodMillis =
        Math.clamp(options.silence().toMillis() / 10, PRESENCE_MILLIS, MAX_EXPIRY_MILLIS);
    expiry.scheduleWithFixedDelay(
        lasting(() -> expireIdle(settings.options().silence())),
        periodMillis,
        periodMillis,
        TimeUnit.MILLISECONDS);
    expiry.scheduleWithFixedDelay(
        lasting(this::checkPostgres), PRESENCE_MILLIS, PRESENCE_MILLIS, TimeUnit.MILLISECONDS);
    expiry.scheduleWithFixedDelay(
        lasting(flight::check), PRESENCE_MILLIS, PRESENCE_MILLIS, TimeUnit.MILLISECONDS);
    expiry.scheduleWithFixedDelay(
        lasting(clients::check), PRESENCE_MILLIS, PRESENCE_MILLIS, TimeUnit.MILLISECONDS);
    expiry.scheduleWithFixedDelay(
        lasting(console::check), PRESENCE_MILLIS, PRESENCE_MILLIS, TimeUnit.MILLISECONDS);
    ServerTls.Files files = tls == null ? null : tls.files();
    certificates = files == null || context == null ? null : new CertificateWatch(files, context);
    expiry.scheduleWithFixedDelay(
        lasting(this::renewCertificates),
        CERTIFICATES_MILLIS,
        CERTIFICATES_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  private ConnectionLimits connectionLimits() {
    ServerLimits limits = settings.options().limits();
    return new ConnectionLimits(
        Math.max(0, limits.connections() - postgresConnections() - flight.sessionCount()),
        limits.statements(),
        limits.statementMillis());
  }

  /** Without an idle limit, only connections end whose client may be gone and that hold no lock. */
  void expireIdle(Duration silence) {
    boolean unlimited = settings.options().idleConnection().isZero();
    meta.expireIdle(
        silence,
        (id, session) -> unlimited && (clients.isPresent(id) || session.holdsAdvisoryLocks()));
  }

  private void checkPostgres() {
    PostgresServer port = postgres;
    if (port != null) {
      port.check();
    }
  }

  private int postgresConnections() {
    PostgresServer port = postgres;
    return port == null ? 0 : port.connectionCount();
  }

  private void listen() throws Exception {
    server.start();
    if (settings.options().postgresPort() != ServerOptions.NO_PORT) {
      postgres =
          PostgresPort.open(
              database,
              meta.login(),
              () -> meta.connectionCount() + flight.sessionCount(),
              settings::options,
              tlsContext,
              rates,
              prometheus);
      prometheus.gauge("phenix.postgres.connections", this, PhenixServer::postgresConnections);
    }
    flight.listen(login, admission, tlsContext, prometheus);
  }

  /** Hands over what the web server keeps for itself. */
  private void followSettings() {
    threads.resize();
    server.setStopTimeout(drainMillis() + ANSWER_MILLIS);
  }

  /** How long running statements may take at shutdown, by the current settings. */
  long drainMillis() {
    return settings.options().drain().toMillis();
  }

  /** Takes over certificates that were renewed in their files. */
  synchronized void renewCertificates() {
    if (certificates != null) {
      certificates.check();
    }
  }

  /** A repeated task that an exception does not end: the executor would drop it permanently. */
  private static Runnable lasting(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException e) {
        LOG.log(Level.WARNING, "closing what clients left open failed, and is tried again", e);
      }
    };
  }

  private static ConnectionFactory[] protocols(
      SslContextFactory.@Nullable Server context,
      HttpConfiguration http,
      ConnectionFactory connections) {
    if (context == null) {
      return new ConnectionFactory[] {connections};
    }
    http.addCustomizer(new SecureRequestCustomizer(false));
    return new ConnectionFactory[] {
      new SslConnectionFactory(context, HttpVersion.HTTP_1_1.asString()), connections
    };
  }

  /**
   * Starts a server with options that a program has chosen.
   *
   * @throws DatabaseException as {@link #start(Database, ServerOptions, OpenIdProvider.Options,
   *     Function)}
   */
  public static PhenixServer start(Database database, ServerOptions options) {
    return start(database, options, null, name -> SettingSource.PROGRAM);
  }

  /**
   * Starts a server. Its login is complete before any port opens.
   *
   * @param provider whose OpenID Connect tokens all ports accept, or null
   * @param sources tells where an option comes from, by its name in the configuration file
   * @throws DatabaseException 28000 when it would listen to the network without TLS, or without a
   *     user in the database; 08006 when it cannot listen, such as on a port that is taken
   */
  public static PhenixServer start(
      Database database,
      ServerOptions options,
      OpenIdProvider.@Nullable Options provider,
      Function<String, SettingSource> sources) {
    requireSafe(database, options);
    PhenixServer started = new PhenixServer(database, options, provider);
    try {
      started.settings.publish(sources);
      started.listen();
      return started;
    } catch (Exception e) {
      started.close();
      if (e instanceof DatabaseException unusable) {
        throw unusable;
      }
      throw new DatabaseException(
          SqlState.CONNECTION_FAILURE,
          "cannot listen on "
              + options.host()
              + ":"
              + options.port()
              + ": "
              + e.getMessage()
              + "; choose another --port",
          e);
    }
  }

  private static void requireSafe(Database database, ServerOptions options) {
    if (options.isLocal()) {
      return;
    }
    if (options.tls() == null) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          "on "
              + options.host()
              + " passwords and rows would go over the network in clear text: set TLS up with"
              + " --tls-keystore, or --tls-certificate and --tls-key");
    }
    if (database.engine().catalog().access().isOpen()) {
      throw new DatabaseException(
          SqlState.INVALID_AUTHORIZATION,
          "on "
              + options.host()
              + " everybody could do everything, as the database has no user: first run CREATE USER"
              + " admin PASSWORD '...' SUPERUSER, for example with ./phenix sql DIR");
    }
  }

  /** On a thread of its own: it waits until a running statement has noticed. */
  private void endAbandoned(String connectionId) {
    Thread.ofVirtual()
        .name("phenix-abandoned")
        .start(() -> meta.abort(new ConnectionHandle(connectionId)));
  }

  private static BrowserWatch.Watching watchBrowser(String connectionId) {
    return HttpConnection.getCurrentConnection() instanceof SteadyConnection link
        ? link.watch(connectionId)
        : () -> {};
  }

  /** The port that it listens on. */
  public int port() {
    return connector.getLocalPort();
  }

  /** The URL for the driver. */
  public String jdbcUrl() {
    return "jdbc:phenix://" + hostInUrl() + ":" + port() + (secure ? "?ssl=true" : "");
  }

  /** The port for PostgreSQL's clients, or {@link ServerOptions#NO_PORT}. */
  public int postgresPort() {
    PostgresServer port = postgres;
    return port == null ? ServerOptions.NO_PORT : port.port();
  }

  /** Where PostgreSQL's clients connect to, as most of them take it. */
  String postgresUrl() {
    return "postgresql://" + hostInUrl() + ":" + postgresPort() + "/" + database.name();
  }

  /** The port for Arrow Flight SQL, or {@link ServerOptions#NO_PORT}. */
  public int flightPort() {
    return flight.port();
  }

  /** The location for Flight SQL clients. */
  public String flightUrl() {
    return (secure ? "grpc+tls://" : "grpc://") + hostInUrl() + ":" + flightPort();
  }

  /** The URL of the main port, without a path. */
  public String httpUrl() {
    return (secure ? "https://" : "http://") + hostInUrl() + ":" + port();
  }

  private String hostInUrl() {
    return host.contains(":") ? "[" + host + "]" : host;
  }

  /** Connections of the driver that are open. */
  public int connectionCount() {
    return meta.connectionCount();
  }

  private void closePostgres() {
    PostgresServer port = postgres;
    if (port != null) {
      port.close();
    }
  }

  /**
   * Stops accepting, waits for running requests as long as the options say, then cancels what is
   * left and closes the connections.
   */
  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    settings.close();
    expiry.schedule(meta::closeAll, drainMillis(), TimeUnit.MILLISECONDS);
    Thread closing = Thread.ofVirtual().start(this::closePostgres);
    Thread closingFlight = Thread.ofVirtual().start(flight::close);
    try {
      server.stop();
      closing.join();
      closingFlight.join();
    } catch (TimeoutException e) {
      LOG.log(Level.WARNING, "requests were still running when the server stopped");
    } catch (Exception e) {
      throw new DatabaseException(
          SqlState.INTERNAL_ERROR, "the server did not stop cleanly: " + e.getMessage(), e);
    } finally {
      expiry.shutdownNow();
      meta.closeAll();
      if (database.metrics() instanceof CompositeMeterRegistry composite) {
        composite.remove(prometheus);
      }
      processMeters.close();
      if (tracing != null) {
        tracing.close();
      }
      prometheus.close();
    }
  }
}
