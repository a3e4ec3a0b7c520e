package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of other releases. */
class NodeStatusTest {
  private static final String PEERS = "a=127.0.0.1:1,b=127.0.0.1:2";
  private static final String WITHOUT_VERSION = "database true id b follows votes " + PEERS + " ";

  @TempDir private Path folder;

  @Test
  void aStatusTellsItsVersion() {
    NodeStatus own = NodeStatus.closed(false, "a");
    assertEquals(own, NodeStatus.of(own.toString()));
    assertFalse(own.isNewer());
    assertEquals(1, NodeStatus.of(WITHOUT_VERSION).version());
  }

  @Test
  void aNodeCopiesNothingFromALaterRelease() {
    NodeStatus later = NodeStatus.of(WITHOUT_VERSION + " " + (NodeStatus.VERSION + 1) + " more");
    ClusterOptions options =
        new ClusterOptions(folder, "a", ClusterOptions.parse(PEERS), null, 500);
    List<DatabaseCopy.Source> sources =
        List.of(new DatabaseCopy.Source(options.others().getFirst(), later));
    DatabaseException refused =
        assertThrows(
            DatabaseException.class,
            () -> new DatabaseCopy(ReplicaSite.first(options), null).fromAny(sources, () -> {}));
    assertEquals(SqlState.FEATURE_NOT_SUPPORTED, refused.state());
  }
}
