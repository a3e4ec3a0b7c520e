package io.phenixdb.benchmarks.features;

import io.phenixdb.benchmarks.measure.ProcessesClock;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.ServerProcess;
import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.sqltests.expression.CallObjects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The servers of a run, each started when it is first needed. They are separate processes with
 * their databases in files, and both sync each commit. Confined to one thread.
 */
final class Servers implements AutoCloseable {
  /** PostgreSQL keeps no plan for an unprepared statement, so the driver prepares every text. */
  private static final String PREPARING =
      "&preferQueryMode=extendedCacheEverything&prepareThreshold=1";

  /** PostgreSQL's fastest order by code points, which is PhenixDB's order. */
  private static final String LOCALE =
      " TEMPLATE template0 LOCALE 'C.UTF-8' LOCALE_PROVIDER builtin";

  /** The two systems behind PostgreSQL's protocol. */
  enum Side {
    PHENIX,
    POSTGRES
  }

  private final Path folder;
  private final boolean cpuTime;
  private final Set<String> createdUrls = new HashSet<>();
  private @Nullable DatabaseServer phenix;
  private @Nullable TestPostgres postgres;

  /**
   * Servers that keep PhenixDB's files in a folder.
   *
   * @param cpuTime whether CPU time is measured instead of elapsed time
   */
  Servers(Path folder, boolean cpuTime) {
    this.folder = folder;
    this.cpuTime = cpuTime;
  }

  /** The flags of a server's JVM. On a busy machine, compilation in the background falls behind. */
  List<String> flags() {
    return List.of(
        "-Xms2g",
        "-Xmx2g",
        "-XX:+AlwaysPreTouch",
        "-XX:" + (cpuTime ? "-" : "+") + "BackgroundCompilation");
  }

  /** The clock of nanoseconds for a system. CPU time includes this process and the servers'. */
  LongSupplier clock(Side side) {
    if (!cpuTime) {
      return System::nanoTime;
    }
    Stream<ProcessHandle> servers =
        switch (side) {
          case PHENIX -> ProcessHandle.current().children();
          case POSTGRES -> postgres == null ? Stream.of() : postgres.processes();
        };
    long[] pids = servers.mapToLong(ProcessHandle::pid).toArray();
    return new ProcessesClock(pids);
  }

  /** PhenixDB, and PostgreSQL if it takes part. */
  static List<Side> sides(boolean withPeer) {
    return withPeer ? List.of(Side.values()) : List.of(Side.PHENIX);
  }

  /** A new folder that is deleted after the run. */
  Path newFolder() throws IOException {
    return Files.createTempDirectory(folder, "part");
  }

  /** The URL for pgjdbc of a database, which is created if it is new. */
  String url(Side side, String database) throws Exception {
    String home = home(side);
    String url = home.replaceFirst("/\\w+\\?", "/" + database + "?");
    if (createdUrls.add(url)) {
      execute(home, List.of("CREATE DATABASE " + database + (side == Side.POSTGRES ? LOCALE : "")));
      if (side == Side.POSTGRES) {
        execute(
            url, CallObjects.EXTENSIONS.stream().map(name -> "CREATE EXTENSION " + name).toList());
      }
    }
    return url;
  }

  /** A statement of a new connection. Closing {@link Statement#getConnection} closes both. */
  Statement open(Side side, String database) throws Exception {
    Statement statement =
        DriverManager.getConnection(url(side, database) + PREPARING).createStatement();
    statement.setEscapeProcessing(false);
    statement.execute("SET TIME ZONE 'Europe/Berlin'");
    return statement;
  }

  private String home(Side side) throws IOException, InterruptedException {
    if (side == Side.PHENIX) {
      if (phenix == null) {
        phenix = ServerProcess.phenixForPostgres(newFolder(), flags());
      }
      return phenix.url();
    }
    if (postgres == null) {
      Path programs =
          TestPostgres.version18()
              .orElseThrow(() ->
                  new IOException(
                      "set PHENIX_POSTGRES_18_BIN to the programs of PostgreSQL 18 with pgvector"));
      postgres =
          TestPostgres.startWithDefaults(
              programs, "max_prepared_transactions=10", "shared_buffers=512MB");
    }
    return postgres.url("postgres");
  }

  /** Runs statements on a connection of their own. */
  static void execute(String url, List<String> statements) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  @Override
  public void close() throws Exception {
    try (DatabaseServer _ = phenix;
        TestPostgres _ = postgres) {
      createdUrls.clear();
    }
  }
}
