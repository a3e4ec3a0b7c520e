package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.NodeProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Servers under the mounts that the systemd unit and compose.yaml give them: everything is
 * read-only but the folders that these files name, and the temporary folder is mounted noexec.
 * Skipped where a process may not have mounts of its own.
 */
@Tag("long")
class ConfinedServerTest {
  private static final Path PACKAGING = Path.of("..", "packaging");

  /** Arguments: the root, the writable folders, {@code --}, the command. */
  private static final String CONFINE =
      """
      root=$1; shift
      mount --bind "$root" "$root"
      while [ "$1" != -- ]; do mount --bind "$1" "$1"; shift; done; shift
      mount -t tmpfs -o noexec,nosuid,nodev tmpfs "$root/tmp"
      mount -o remount,bind,ro "$root"
      test ! -w "$root/var/lib"
      exec "$@"
      """;

  @TempDir private Path folder;
  private final List<Process> servers = new ArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(server -> server.destroyForcibly().onExit().join());
  }

  private static boolean mayMount() throws InterruptedException {
    try {
      return new ProcessBuilder("unshare", "--map-root-user", "--mount", "true").start().waitFor()
          == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** What the first group of a pattern finds in a file of the packaging. */
  private static String find(String file, String pattern) throws IOException {
    Matcher found = Pattern.compile(pattern).matcher(Files.readString(PACKAGING.resolve(file)));
    assertTrue(found.find(), pattern);
    return found.group(1);
  }

  /** Starts a server below a root of its own; returns its URL. */
  private String start(Path root, List<String> writable, String data, List<String> options)
      throws IOException {
    Files.createDirectories(root.resolve("tmp"));
    List<String> command =
        new ArrayList<>(
            List.of(
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-ec",
                CONFINE,
                "sh",
                root.toString()));
    for (String each : writable) {
      command.add(Files.createDirectories(Path.of(root + each)).toString());
    }
    command.addAll(
        List.of("--", Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-Xmx400m", "--enable-native-access=ALL-UNNAMED"));
    command.addAll(List.of("-Djava.io.tmpdir=" + root.resolve("tmp"), "-Duser.home=" + root));
    command.addAll(
        List.of("-cp", NodeProcess.ownClassPath(), "io.phenixdb.server.launch.Main", "server"));
    command.addAll(List.of("--port", "0", "--data", root + data));
    command.addAll(options);
    Process server =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    servers.add(server);
    String line = server.inputReader().readLine();
    assertNotNull(line, "the server has ended");
    return line.substring(line.indexOf("jdbc:"));
  }

  /** Runs statements; returns the last one's first value. */
  private static String run(String url, String... statements) throws SQLException {
    String value = "";
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        if (statement.execute(sql) && statement.getResultSet().next()) {
          value = statement.getResultSet().getString(1);
        }
      }
    }
    return value;
  }

  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void coldRowsBackupsKeysAndAJoinWork() throws Exception {
    assumeTrue(mayMount(), "this process may not have mounts of its own");
    List<Integer> ports = LocalCluster.freePorts(2);
    String first = "1=127.0.0.1:" + ports.getFirst();
    String second = "127.0.0.1:" + ports.getLast();

    Path host = folder.resolve("host");
    String unit = "systemd/phenixdb.service";
    List<String> state =
        Stream.of(find(unit, "\nStateDirectory=(.*)").split(" "))
            .map(name -> "/var/lib/" + name)
            .toList();
    Path key = Files.createDirectories(host.resolve("var/lib/phenixdb-keys")).resolve("master.key");
    Files.writeString(key, "ab".repeat(32));
    String service =
        start(
            host,
            state,
            find(unit, "--data (\\S+)"),
            List.of(
                "--node-id",
                "1",
                "--cluster-peers",
                first,
                "--encryption-key",
                key.toString(),
                "--election-timeout-ms",
                "3000"));
    // The driver waits for a leader only if the URL has several servers.
    String leader =
        service
            + ","
            + URI.create(service.substring("jdbc:".length())).getAuthority()
            + "?connectTimeout=120000";
    run(
        leader,
        "CREATE SCHEMA s",
        "CREATE TABLE s.t AS SELECT n, 'row number ' || n AS v FROM generate_series(1, 5000) AS g(n)",
        "ALTER TABLE s.t SET TIER COLD",
        "BACKUP DATABASE TO '" + host.resolve("var/lib/phenixdb-backups/daily") + "'");
    assertEquals("s", run(leader, "SELECT schemas_with_keys FROM sys.encryption"));

    Path container = folder.resolve("container");
    String volume = find("docker/compose.yaml", "volumes: \\[\"data:(.*)\"");
    Path ownKey = Files.createDirectories(Path.of(container + volume)).resolve("master.key");
    Files.copy(key, ownKey);
    String joined =
        start(
            container,
            List.of(volume),
            find("docker/Dockerfile", "PHENIX_SERVER_DATA=(\\S+)"),
            List.of(
                "--node-id",
                "2",
                "--cluster-peers",
                first + ",2=" + second,
                "--cluster-role",
                "replica",
                "--encryption-key",
                ownKey.toString()));
    run(
        leader,
        "ALTER DATABASE ADD NODE '2' AT '" + second + "'",
        "INSERT INTO s.t VALUES (0, 'row number 7')");
    assertEquals(
        "501",
        run(
            joined,
            "SET read_consistency = linearizable",
            "BACKUP DATABASE TO '" + container + volume + "/backup'",
            "SELECT COUNT(*) FROM s.t WHERE v LIKE '%7'"));
    assertEquals("5000", run(joined, "SELECT COUNT(*) FROM s.t FOR TIER (COLD)"));
  }
}
