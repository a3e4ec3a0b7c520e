package io.phenixdb.server.http;

import io.phenixdb.executor.monitor.hardware.Hardware;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.setting.SettingSource;
import io.phenixdb.server.enrol.Enrolment;
import io.phenixdb.server.monitoring.ServerLog;
import io.phenixdb.server.oidc.OpenIdFlags;
import io.phenixdb.server.oidc.OpenIdProvider;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix server}: serves a database until the process is told to end.
 *
 * <p>It prints one line with the URL once connections are accepted. SIGTERM and Ctrl-C stop it
 * cleanly: running statements get the drain time, then the database is closed.
 */
@Command(
    name = "server",
    mixinStandardHelpOptions = true,
    description = "Serves a database over HTTP to the JDBC driver.")
public final class ServerCommand implements Callable<Integer> {
  private static final Logger LOG = Logger.getLogger("io.phenixdb.server");

  /** Kept so that the levels set on them are not lost to the garbage collector. */
  private static final Logger JETTY = Logger.getLogger("org.eclipse.jetty");

  /** Ratis logs an unreachable node many times a minute, and our logger once. */
  private static final Logger RAFT = Logger.getLogger("org.apache.ratis");

  /** It warns that /metrics misses what happened before the server started, as it should. */
  private static final Logger METERS = Logger.getLogger("io.micrometer.core.instrument.composite");

  /** It announces its choice of allocator. */
  private static final Logger ARROW = Logger.getLogger("org.apache.arrow.memory");

  /** It warns of every stream that a client abandons. */
  private static final Logger GRPC = Logger.getLogger("io.grpc.netty");

  private final Function<DatabaseOptions, Database> opener;
  private final CountDownLatch stop = new CountDownLatch(1);
  private final CountDownLatch stopped = new CountDownLatch(1);

  @Spec private CommandSpec spec;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "directory of the database, or mem: for one in memory")
  private String data = "";

  @Option(
      names = "--encryption-key",
      paramLabel = "FILE",
      description =
          "file of the master keys that the database is encrypted with; not needed again while it"
              + " stays where it is")
  private @Nullable String encryptionKey;

  @Option(
      names = "--host",
      defaultValue = "127.0.0.1",
      description = "address to listen on (default: ${DEFAULT-VALUE})")
  private String host = "";

  @Option(
      names = "--port",
      defaultValue = "" + ServerOptions.DEFAULT_PORT,
      description = "port to listen on, 0 for any free one (default: ${DEFAULT-VALUE})")
  private int port;

  @Option(
      names = "--postgres-port",
      paramLabel = "PORT",
      description =
          "port for PostgreSQL's clients, usually 5432, 0 for any free one; without it there is"
              + " none")
  private @Nullable Integer postgresPort;

  @Option(
      names = "--flight-port",
      paramLabel = "PORT",
      description = "port for Arrow Flight SQL, 0 for any free one; without it there is none")
  private @Nullable Integer flightPort;

  @Option(names = "--graphql", description = "serve GraphQL at /graphql")
  private boolean graphQl;

  @Option(
      names = "--max-request-mib",
      defaultValue = "256",
      description = "longest request in MiB (default: ${DEFAULT-VALUE})")
  private int maxRequestMebibytes;

  @Option(
      names = "--idle-minutes",
      defaultValue = "0",
      description = "when an unused connection is closed, 0 for never (default: ${DEFAULT-VALUE})")
  private int idleMinutes;

  @Option(
      names = "--drain-seconds",
      defaultValue = "10",
      description =
          "how long running statements may take to end at a stop" + " (default: ${DEFAULT-VALUE})")
  private int drainSeconds;

  @Option(
      names = "--tls-keystore",
      paramLabel = "FILE",
      description =
          "PKCS12 file with key and certificate; its password is in the environment variable"
              + " PHENIX_TLS_KEYSTORE_PASSWORD")
  private @Nullable Path keyStore;

  @Option(
      names = "--tls-certificate",
      paramLabel = "FILE",
      description = "PEM file with the certificate chain, together with --tls-key")
  private @Nullable Path certificate;

  @Option(names = "--tls-key", paramLabel = "FILE", description = "PEM file with the key")
  private @Nullable Path key;

  @Option(
      names = "--tls-client-ca",
      paramLabel = "FILE",
      description = "clients must show a certificate that one in this PEM file has signed")
  private @Nullable Path clientAuthority;

  @Option(
      names = "--max-connections",
      defaultValue = "5000",
      description = "connections open at a time (default: ${DEFAULT-VALUE})")
  private int maxConnections;

  @Option(
      names = "--max-statements",
      defaultValue = "10000",
      description = "statements prepared on one connection (default: ${DEFAULT-VALUE})")
  private int maxStatements;

  @Option(
      names = "--max-requests",
      defaultValue = "200",
      description = "requests handled at a time; further ones queue (default: ${DEFAULT-VALUE})")
  private int maxRequests;

  @Option(
      names = "--client-requests-per-second",
      defaultValue = "0",
      description = "requests of one client address, 0 for any number (default: ${DEFAULT-VALUE})")
  private int clientRequestsPerSecond;

  @Option(
      names = "--max-statement-seconds",
      defaultValue = "0",
      description = "longest a statement may run, 0 for any time (default: ${DEFAULT-VALUE})")
  private int statementSeconds;

  @Option(
      names = "--trace-endpoint",
      paramLabel = "URL",
      description =
          "where an OpenTelemetry collector takes spans over HTTP, such as"
              + " http://127.0.0.1:4318/v1/traces; without it there are none")
  private @Nullable URI traceEndpoint;

  @Mixin private ServerLog log = new ServerLog();

  @Mixin private OpenIdFlags openId = new OpenIdFlags();

  @Mixin private ClusterFlags cluster = new ClusterFlags();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "TOML file with options as keys, such as max_requests = 100; the environment"
              + " (PHENIX_SERVER_MAX_REQUESTS) and the command line go before it")
  private @Nullable Path config;

  /** A command that opens its database with a function. */
  public ServerCommand(Function<DatabaseOptions, Database> opener) {
    this.opener = opener;
    this.spec = CommandSpec.create();
  }

  /** Runs the command line; returns the exit code: 0, 1 for a failure, 2 for wrong usage. */
  public static int run(Function<DatabaseOptions, Database> opener, String... arguments) {
    return execute(new CommandLine(new ServerCommand(opener)), System.getenv(), arguments);
  }

  /** Runs a command line with defaults from the environment and the configuration file. */
  static int execute(CommandLine line, Map<String, String> environment, String... arguments) {
    try {
      line.setDefaultValueProvider(
          ServerDefaults.of(line.getCommandSpec(), arguments, environment));
    } catch (IllegalArgumentException e) {
      line.getErr().println("phenix: " + e.getMessage());
      return 2;
    }
    return line.execute(arguments);
  }

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    JETTY.setLevel(Level.WARNING);
    RAFT.setLevel(Level.SEVERE);
    METERS.setLevel(Level.SEVERE);
    ARROW.setLevel(Level.WARNING);
    GRPC.setLevel(Level.SEVERE);
    log.begin();
    try {
      ServerOptions options =
          new ServerOptions(
              host,
              port,
              postgresPort == null ? ServerOptions.NO_PORT : postgresPort,
              (long) maxRequestMebibytes << 20,
              Duration.ofMinutes(idleMinutes),
              Duration.ofSeconds(drainSeconds),
              tls(),
              new ServerLimits(
                  maxConnections,
                  maxStatements,
                  maxRequests,
                  clientRequestsPerSecond,
                  statementSeconds * 1000L),
              traceEndpoint,
              new OptionalInterfaces(
                  flightPort == null ? ServerOptions.NO_PORT : flightPort, graphQl));
      serve(options, out);
      return 0;
    } catch (DatabaseException e) {
      err.println("phenix: " + e.getMessage() + " (SQLSTATE " + e.state().code() + ")");
      return 1;
    } catch (IllegalArgumentException e) {
      err.println("phenix: " + e.getMessage());
      return 2;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  private @Nullable ServerTls tls() {
    String password = System.getenv().getOrDefault("PHENIX_TLS_KEYSTORE_PASSWORD", "");
    ServerTls.Files files =
        new ServerTls.Files(keyStore, password, certificate, key, clientAuthority);
    return files.given() ? ServerTls.of(files) : null;
  }

  private void warmUpOnceSharded(Database database) throws InterruptedException {
    while (!stop.await(1, TimeUnit.SECONDS)) {
      if (database.engine().writesOnEveryNode()) {
        WarmUp.run();
        return;
      }
    }
  }

  private void serve(ServerOptions options, PrintWriter out) throws InterruptedException {
    OpenIdProvider.Options provider = openId.options();
    DatabaseOptions alone = databaseOptions();
    Thread hook = Thread.ofPlatform().name("phenix-stop").unstarted(this::stopAndWait);
    try (StopSignals signals = new StopSignals(this::stop);
        Enrolment enrolment = cluster.enrolment(alone.storage());
        Database database =
            cluster.forClients(
                opener.apply(
                    new DatabaseOptions(
                        cluster.join(alone.storage(), enrolment), alone.memoryBytes())));
        PhenixServer server = PhenixServer.start(database, options, provider, this::source)) {
      if (enrolment != null) {
        enrolment.countFailuresWith(() -> database.engine().upkeep().countFailure());
        enrolment.auditTo(
            (actor, event) -> database.engine().journal().audit("ENROLMENT", actor, event));
      }
      boolean sharded = database.engine().writesOnEveryNode();
      if (sharded) {
        WarmUp.run();
      }
      log.follow(database, source("log_statements"));
      Runtime.getRuntime().addShutdownHook(hook);
      signals.take();
      out.println("PhenixDB serves " + data + " at " + server.jdbcUrl());
      if (server.postgresPort() != ServerOptions.NO_PORT) {
        out.println("PostgreSQL's clients connect to " + server.postgresUrl());
      }
      if (server.flightPort() != ServerOptions.NO_PORT) {
        out.println("Flight SQL clients connect to " + server.flightUrl());
      }
      if (graphQl) {
        out.println("GraphQL is at " + server.httpUrl() + "/graphql");
      }
      out.flush();
      LOG.info(new Hardware(Path.of("/"), database.engine().directory()).summary());
      if (!sharded && database.engine().shards().self() != null) {
        warmUpOnceSharded(database);
      }
      stop.await();
      LOG.info("stopping: running statements have " + drainSeconds + " s to end");
      new ShutdownLimit(database::sessionCount, Runtime.getRuntime()::halt)
          .start(Duration.ofMillis(server.drainMillis()));
    } finally {
      stopped.countDown();
    }
    LOG.info("the server has stopped");
    removeHook(hook);
  }

  /** Where the value of an option comes from, by its name in the configuration file. */
  private SettingSource source(String key) {
    ParseResult given = spec.commandLine().getParseResult();
    if (given != null && given.hasMatchedOption("--" + key.replace('_', '-'))) {
      return SettingSource.COMMAND_LINE;
    }
    return spec.commandLine().getDefaultValueProvider() instanceof ServerDefaults defaults
        ? defaults.source(key)
        : SettingSource.DEFAULT;
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The JVM is ending: the hook is what brought us here.
      return;
    }
  }

  private DatabaseOptions databaseOptions() {
    DatabaseOptions options =
        data.startsWith("mem:") ? DatabaseOptions.inMemory() : DatabaseOptions.at(Path.of(data));
    StorageOptions storage = options.storage();
    String given = encryptionKey;
    if (given != null && storage.directory() != null) {
      storage = storage.with(storage.operations().withEncryptionKey(given));
    }
    return new DatabaseOptions(storage, options.memoryBytes());
  }

  /** Makes the server stop. */
  public void stop() {
    stop.countDown();
  }

  /** The JVM ends when its hooks have: so this one waits for the database to be closed. */
  private void stopAndWait() {
    stop.countDown();
    try {
      stopped.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
