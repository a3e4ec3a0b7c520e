package io.phenixdb.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/** A cluster that follows its nodes quickly, with a table that has everything a move must keep. */
final class ShardedItems {
  private ShardedItems() {}

  /** Opens three of four encrypted nodes, and fills the tables item and kind. */
  static LocalNodes open(Path folder, int shards, int rows) throws IOException {
    LocalNodes nodes = new LocalNodes(folder, 4, 4096);
    nodes.useElectionMillis(1500);
    String key = Base64.getEncoder().encodeToString(new byte[32]);
    for (int node = 0; node < 4; node++) {
      nodes.useKey(node, Files.writeString(folder.resolve(node + ".key"), key));
    }
    try {
      nodes.openTogether(0, 1, 2);
      List.of(
              "ALTER DATABASE ADD SHARDS " + shards,
              "ALTER DATABASE SET shard_reshard_seconds = 1",
              "CREATE TABLE kind (id INT PRIMARY KEY) DISTRIBUTED REPLICATED",
              "INSERT INTO kind VALUES (1)",
              "CREATE TABLE item (id INT PRIMARY KEY, code INT UNIQUE, kind INT REFERENCES kind, n INT) WITH SYSTEM VERSIONING DISTRIBUTED BY (id)",
              "INSERT INTO item SELECT x, -x, 1, 0 FROM generate_series(1, " + rows + ") g (x)")
          .forEach(nodes::write);
      return nodes;
    } catch (RuntimeException | Error e) {
      nodes.close();
      throw e;
    }
  }
}
