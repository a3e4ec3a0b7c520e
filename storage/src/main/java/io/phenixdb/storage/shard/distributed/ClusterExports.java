package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.engine.ExportedSnapshot;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Finds the snapshots that other nodes have exported. All replicas keep their row versions, because
 * the exporter's node reports them to the {@link SnapshotHorizon}. Thread-safe.
 */
public final class ClusterExports {
  private final ClusterNode node;
  private volatile ExportedSnapshot.Source own = _ -> null;

  /** An {@link ExportedSnapshot} as it crosses the network. */
  record Export(long timestamp, long catalogVersion, IsolationLevel isolation, boolean readOnly) {}

  ClusterExports(ClusterNode node) {
    this.node = node;
  }

  /** Names the snapshots of this node. */
  public void offer(ExportedSnapshot.Source snapshots) {
    own = snapshots;
  }

  @Nullable Export local(String id) {
    return own.find(id) instanceof ExportedSnapshot found
        ? new Export(
            found.timestamp(), found.catalog().version(), found.isolation(), found.readOnly())
        : null;
  }

  /** Asks a node for a snapshot; null if there is no such node or snapshot. */
  public @Nullable ExportedSnapshot find(String exporter, String id) {
    if (!node.nodes().nodes().contains(exporter)
        || !(node.peers().ask(exporter, peer -> peer.exportedSnapshot(id))
            instanceof Export export)) {
      return null;
    }
    node.awaitCatalog(export.catalogVersion());
    CatalogVersion catalog = node.home().state().catalogAt(export.timestamp());
    if (catalog == null || catalog.version() != export.catalogVersion()) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "this node does not have the catalog of snapshot '%s'; import it on node %s"
              .formatted(id, exporter));
    }
    return new ExportedSnapshot(export.timestamp(), catalog, export.isolation(), export.readOnly());
  }
}
