package io.phenixdb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debezium's embedded engine follows a server, and both are killed. */
@Tag("long")
class DebeziumTest {
  @TempDir Path folder;

  /** The rows that the events have built, by their table and key. */
  private final Map<String, String> copy = new ConcurrentHashMap<>();

  private final AtomicInteger snapshots = new AtomicInteger();
  private int marks;

  /** A process of Debezium, whose events are applied to the copy. */
  private final class Follower implements AutoCloseable {
    private final Path log = folder.resolve("debezium.log");
    private final Process process;
    private final Thread reader;

    Follower(int port) throws IOException {
      process =
          ServerProcess.java(
                  DebeziumProcess.class.getName(),
                  List.of(Integer.toString(port), folder.resolve("offsets").toString()))
              .redirectError(log.toFile())
              .start();
      reader =
          Thread.ofPlatform()
              .start(
                  () -> process.inputReader(StandardCharsets.UTF_8).lines().forEach(this::apply));
    }

    private void apply(String line) {
      String[] fields = line.split("\t", -1);
      if (fields[0].equals("event") && line.endsWith("\t.")) {
        if (fields[1].equals("first")) {
          snapshots.incrementAndGet();
          copy.clear();
        }
        var _ =
            copy.compute(
                fields[2] + " " + fields[3], (_, _) -> fields[1].equals("d") ? null : fields[4]);
      }
    }

    /** Waits until it has passed a new commit. */
    void catchUp(Endpoint source) throws SQLException, IOException {
      source.run("INSERT INTO finish VALUES (" + ++marks + ")");
      while (!copy.containsKey("finish " + marks)) {
        if (!process.isAlive()) {
          throw new AssertionError(Files.readString(log));
        }
        Endpoint.pause();
      }
    }

    /** Stops it in order, so that it stores its offsets. */
    void stop() throws IOException, InterruptedException {
      process.getOutputStream().close();
      assertEquals(0, process.waitFor());
    }

    /** Kills it with SIGKILL. The pipe stays open, so that no event that it has printed is lost. */
    @Override
    public void close() throws InterruptedException {
      process.toHandle().destroyForcibly();
      reader.join();
    }
  }

  private static void addColumn(Endpoint source, Writers writers, String name) throws Exception {
    source.run("ALTER TABLE account ADD COLUMN " + name + " INT");
    writers.columns.add(name);
    writers.await(300);
  }

  @Test
  void theTablesAreEqualAfterWritesAddedColumnsAndKills() throws Exception {
    try (ServerProcess server = new ServerProcess(folder)) {
      Endpoint source = server.ready();
      source.run(Writers.TABLES);
      source.run(Writers.FILL);
      try (Writers writers = new Writers(source)) {
        try (Follower follower = new Follower(server.port)) {
          while (source.rows("SELECT 1 FROM pg_replication_slots").isEmpty()
              && follower.process.isAlive()) {
            writers.await(20);
            Endpoint.pause();
          }
          follower.catchUp(source);
          addColumn(source, writers, "a");
          follower.catchUp(source);
          follower.stop();
        }
        addColumn(source, writers, "b");
        try (Follower follower = new Follower(server.port)) {
          follower.catchUp(source);
          addColumn(source, writers, "c");
          server.crash();
          addColumn(source, writers, "d");
          follower.catchUp(source);
          source.run("UPDATE account SET name = 'all'");
          writers.await(100);
        }
        writers.await(300);
        server.crash();
        addColumn(source, writers, "e");
      }
      try (Follower follower = new Follower(server.port)) {
        follower.catchUp(source);
      }
      assertEquals(1, snapshots.get());
      assertEquals(rows(source), new TreeMap<>(copy));
    }
  }

  private static Map<String, String> rows(Endpoint source) throws SQLException {
    Map<String, String> all = new TreeMap<>();
    for (String table : List.of("account", "entry", "finish")) {
      try (Connection connection = source.connect();
          Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery("SELECT * FROM " + table)) {
        while (rows.next()) {
          Map<String, String> row = new TreeMap<>();
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            if (rows.getString(i) instanceof String value) {
              row.put(rows.getMetaData().getColumnName(i), value);
            }
          }
          all.put(table + " " + row.get("id"), row.toString());
        }
      }
    }
    return all;
  }
}
