package io.phenixdb.benchmarks.tsbs;

import io.phenixdb.benchmarks.engine.ChildJvm;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.questdb.ServerMain;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * QuestDB in a JVM of its own, on the loopback interface and without its telemetry. It syncs each
 * commit, and ends when its standard input does.
 */
public final class QuestServer {
  private static final String READY = "QuestDB is ready";

  private QuestServer() {}

  /**
   * Starts a server. Its port is that of HTTP, and its URL is for PostgreSQL's driver.
   *
   * @param imports the folder of the files that it may read
   */
  static DatabaseServer start(Path directory, Path imports) throws IOException {
    int http = freePort();
    int postgres = freePort();
    Path settings = Files.createDirectories(directory.resolve("conf"));
    Files.writeString(
        settings.resolve("server.conf"),
        """
        http.net.bind.to=127.0.0.1:%s
        pg.net.bind.to=127.0.0.1:%s
        http.min.enabled=false
        line.tcp.enabled=false
        telemetry.enabled=false
        cairo.commit.mode=sync
        cairo.sql.copy.root=%s
        query.timeout=1h
        """
            .formatted(http, postgres, imports.toString().replace('\\', '/')));
    Files.writeString(
        settings.resolve("log.conf"),
        "writers=out\nw.out.class=io.questdb.log.LogConsoleWriter\nw.out.level=CRITICAL\n");
    Path log = directory.resolve("server.txt");
    Process process =
        ChildJvm.of(
                List.of(
                    "-XX:+UseParallelGC", "--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED"),
                QuestServer.class,
                directory.toString())
            .redirectOutput(log.toFile())
            .start();
    BufferedReader errors = process.errorReader();
    List<String> said = errors.lines().takeWhile(line -> !line.equals(READY)).toList();
    if (!process.isAlive()) {
      throw new IOException("QuestDB did not start: " + said + Files.readString(log));
    }
    return new DatabaseServer(
        Engine.QUESTDB.title(),
        "jdbc:postgresql://127.0.0.1:" + postgres + "/qdb?user=admin&password=quest",
        http,
        () -> {
          process.getOutputStream().close();
          process.waitFor();
          errors.close();
        });
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** The process, which is given its folder. */
  public static void main(String[] arguments) throws IOException {
    try (ServerMain server = new ServerMain("-d", arguments[0], "-n")) {
      server.start();
      System.err.println(READY);
      System.in.transferTo(OutputStream.nullOutputStream());
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }
}
