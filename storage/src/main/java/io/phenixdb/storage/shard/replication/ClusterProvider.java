package io.phenixdb.storage.shard.replication;

import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.util.ServiceLoader;

/** Connects a machine with the others of its cluster; found by {@link ServiceLoader}. */
public interface ClusterProvider {

  /**
   * Takes part. Returns when the directory has a database to open, which may be a copy of another
   * node's, or when this node is to create one.
   *
   * @return for {@code StorageOptions.sharedBy}; closed by the database
   * @throws DatabaseException 08006 when the node's port is taken, 55000 when the nodes do not
   *     belong together, 58030
   */
  SharedLog join(ClusterOptions options);

  /** Loads the code of a leader ahead of its first use. It affects no cluster. */
  default void warmUp() throws IOException {}

  /**
   * Joins the cluster through the available provider.
   *
   * @throws DatabaseException 0A000 without one
   */
  static SharedLog joinCluster(ClusterOptions options) {
    return load().join(options);
  }

  /** The provider on the class path; 0A000 without one. */
  static ClusterProvider load() {
    for (ClusterProvider provider :
        ServiceLoader.load(ClusterProvider.class, ClusterProvider.class.getClassLoader())) {
      return provider;
    }
    throw new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "a cluster needs the library phenix-cluster beside the database on the class path");
  }
}
