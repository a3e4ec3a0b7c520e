package io.phenixdb.torture.branch;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.torture.campaign.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** Runs the main database of a case and its branches. Thread-safe between starts and stops. */
public final class Host implements AutoCloseable {
  private static final long START_SECONDS = 120;

  /** Where the databases are. */
  public enum Kind {
    MEMORY,
    /** Embedded, in a directory; it is closed and opened again. */
    DIRECTORY,
    /** A directory behind a server, whose process is killed. */
    SERVER
  }

  private final Kind kind;
  private final Path work;
  private final String keyFile;
  private final int heapMebibytes;
  private volatile String urlPrefix = "";
  private volatile AutoCloseable running = () -> {};

  /**
   * A host that is not started; it encrypts unless the name of the key file is empty.
   *
   * @param heapMebibytes of a server, from which follows how many idle databases it keeps open
   */
  Host(Kind kind, Path work, String keyFile, int heapMebibytes) {
    this.heapMebibytes = heapMebibytes;
    this.kind = kind;
    this.work = work;
    this.keyFile = keyFile;
  }

  /** The process of a server. Arguments: the directory and the key file. It prints its URL. */
  public static void main(String[] arguments) {
    StorageOptions storage = StorageOptions.at(Path.of(arguments[0]));
    DatabaseOptions options =
        new DatabaseOptions(
            storage.with(storage.operations().withEncryptionKey(arguments[1])), 128L << 20);
    PhenixServer server =
        PhenixServer.start(EmbeddedDatabase.open(options), ServerOptions.onLoopback(0));
    System.out.println(server.jdbcUrl());
    // When the campaign is gone, nobody else would end this process.
    var _ = ProcessHandle.current().parent().orElseThrow().onExit().join();
    Runtime.getRuntime().halt(1);
  }

  void start() throws IOException, InterruptedException, SQLException {
    Path directory = work.resolve("db");
    if (kind != Kind.SERVER) {
      String url =
          kind == Kind.MEMORY ? "jdbc:phenix:mem:" + UUID.randomUUID() : embeddedUrl(directory);
      running = DriverManager.getConnection(url);
      urlPrefix = url + ";database=";
      return;
    }
    ChildProcess server =
        ChildProcess.start(
            Host.class,
            List.of("-XX:TieredStopAtLevel=1", "-Xmx" + heapMebibytes + "m"),
            work,
            directory.toString(),
            keyFile);
    running =
        () -> {
          server.kill();
          var _ = server.exitCode();
        };
    String url = server.nextLine(START_SECONDS);
    if (url == null) {
      throw new IOException("the server did not start: " + server.errors());
    }
    urlPrefix = url + "?database=";
  }

  /** The URL of a directory that has the master key of this host. */
  String embeddedUrl(Path directory) {
    return "jdbc:phenix:" + directory + (keyFile.isEmpty() ? "" : ";encryptionKey=" + keyFile);
  }

  Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(urlPrefix + database);
  }

  /** Closes the databases, or kills their server. */
  @Override
  public void close() {
    try {
      running.close();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
