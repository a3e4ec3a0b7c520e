package io.phenixdb.server.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class CheckCommandTest {
  @Test
  void aDirectoryThatAwaitsMigrationsStaysAsItIs(@TempDir Path data) throws IOException {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.at(data));
        Session session = database.connect("me")) {
      for (String sql : List.of("CREATE DATABASE other", "CREATE VIEW v AS SELECT round(3) AS n")) {
        session.prepare(sql).execute(List.of(), 0, 0).close();
      }
      try (Transaction transaction = database.engine().begin(IsolationLevel.SNAPSHOT, false)) {
        transaction.change(new CatalogChange.SetMigration(1));
        transaction.commit();
      }
    }
    Map<Path, String> before = contents(data);
    assertEquals(0, CheckCommand.run(List.of(data.toString())));
    assertEquals(before, contents(data));
  }

  private static Map<Path, String> contents(Path directory) throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(file, HexFormat.of().formatHex(Files.readAllBytes(file)));
      }
    }
    return contents;
  }

  @Test
  void aNodeOfAClusterIsCheckedWithoutACheckpoint(@TempDir Path data) throws IOException {
    List<Node> nodes = List.of(new Node("n1", "127.0.0.1", LocalCluster.freePorts(1).getFirst()));
    SharedLog log = ClusterProvider.joinCluster(new ClusterOptions(data, "n1", nodes, null, 500));
    try (Database database =
            EmbeddedDatabase.open(
                new DatabaseOptions(StorageOptions.at(data).sharedBy(log), 64 << 20));
        Session session = database.connect("me")) {
      while (!database.engine().mayWrite()) {
        Thread.yield();
      }
      session.prepare("CREATE TABLE t AS SELECT 1 AS n").execute(List.of(), 0, 0).close();
    }
    String manifest = Files.readString(data.resolve("MANIFEST.json"));

    assertEquals(0, CheckCommand.run(List.of(data.toString())));

    assertEquals(manifest, Files.readString(data.resolve("MANIFEST.json")));
  }
}
