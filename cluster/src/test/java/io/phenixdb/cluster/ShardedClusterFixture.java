package io.phenixdb.cluster;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs one {@link ShardedCluster} for all tests of a subclass. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ShardedClusterFixture {
  ShardedCluster cluster;
  LocalNodes nodes;

  @BeforeAll
  final void startCluster(@TempDir Path folder) throws IOException {
    cluster = new ShardedCluster(folder);
    nodes = cluster.nodes;
  }

  @AfterAll
  final void stopCluster() {
    cluster.close();
  }
}
