package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.engine.ChildJvm;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.h2.tools.Server;

/**
 * A server of a database in files, in a JVM of its own on the loopback interface. It ends when its
 * standard input does, and so never outlives the process that started it.
 */
public final class ServerProcess {
  /** How H2 is called in tables: it writes each commit to its file, but does not sync it. */
  public static final String H2 = "H2 server (unsynced)";

  /** The name in tables of PhenixDB behind PostgreSQL's driver. */
  public static final String POSTGRES_PORT = "PhenixDB for PostgreSQL";

  private static final String READY = "listening: ";

  private ServerProcess() {}

  /**
   * PhenixDB, for its own driver; a commit is on the disk when it is acknowledged.
   *
   * @param directory an empty folder
   * @param flags of the JVM
   */
  public static DatabaseServer phenix(Path directory, List<String> flags) throws IOException {
    return start(SqlEngines.PHENIX, directory, flags);
  }

  /** The same for PostgreSQL's driver. */
  public static DatabaseServer phenixForPostgres(Path directory, List<String> flags)
      throws IOException {
    return start(POSTGRES_PORT, directory, flags);
  }

  /**
   * H2.
   *
   * @param directory an empty folder
   * @param flags of the JVM
   */
  public static DatabaseServer h2(Path directory, List<String> flags) throws IOException {
    List<String> bound = new ArrayList<>(flags);
    bound.add("-Dh2.bindAddress=127.0.0.1");
    return start(H2, directory, bound);
  }

  private static DatabaseServer start(String name, Path directory, List<String> flags)
      throws IOException {
    Path log = directory.resolve("server.txt");
    Process process =
        ChildJvm.of(flags, ServerProcess.class, name, directory.toAbsolutePath().toString())
            .redirectError(log.toFile())
            .start();
    BufferedReader output = process.inputReader();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(READY)) {
        String[] portAndUrl = line.substring(READY.length()).split(" ", 2);
        return new DatabaseServer(
            name,
            portAndUrl[1],
            Integer.parseInt(portAndUrl[0]),
            () -> {
              process.getOutputStream().close();
              process.waitFor();
              output.close();
            });
      }
    }
    throw new IOException(name + " did not start: " + Files.readString(log));
  }

  /** The process: is given the name of the server and its folder. */
  public static void main(String[] arguments) throws IOException, SQLException {
    Path data = Path.of(arguments[1], "data");
    if (arguments[0].equals(H2)) {
      int port =
          Server.createTcpServer("-tcpPort", "0", "-ifNotExists", "-baseDir", data.toString())
              .start()
              .getPort();
      // Its cache, in KiB, holds the table, as PhenixDB's memory does.
      announce(
          port,
          "jdbc:h2:tcp://127.0.0.1:%s/h2;WRITE_DELAY=0;CACHE_SIZE=524288;LOCK_TIMEOUT=60000;DB_CLOSE_DELAY=-1"
              .formatted(port));
    } else if (arguments[0].equals(POSTGRES_PORT)) {
      DatabaseServer server = DatabaseServer.phenixForPostgres(data);
      announce(server.port(), server.url());
    } else {
      PhenixServer server =
          PhenixServer.start(
              EmbeddedDatabase.open(DatabaseOptions.at(data)), ServerOptions.onLoopback(0));
      announce(server.port(), server.jdbcUrl());
    }
    System.in.transferTo(OutputStream.nullOutputStream());
    // The files are thrown away: no time is spent on a last checkpoint.
    Runtime.getRuntime().halt(0);
  }

  private static void announce(int port, String url) {
    System.out.println(READY + port + " " + url);
    System.out.flush();
  }
}
