package io.phenixdb.benchmarks.remote;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.DoubleSummaryStatistics;

/** One measure of load over all nodes of a cluster with shards. */
record NodeLoad(DoubleSummaryStatistics nodes) {
  /** An aggregate over each node's rows of {@code sys.shard_replicas}, without shard 0. */
  static NodeLoad of(Statement admin, String aggregate) throws SQLException {
    DoubleSummaryStatistics nodes = new DoubleSummaryStatistics();
    try (ResultSet rows =
        admin.executeQuery(
            "SELECT (SELECT %s FROM sys.shard_replicas r WHERE shard > 0 AND r.node_id = n.node_id) FROM sys.nodes n"
                .formatted(aggregate))) {
      while (rows.next()) {
        nodes.accept(rows.getDouble(1));
      }
    }
    return new NodeLoad(nodes);
  }

  /** The least load divided by the greatest. */
  double evenness() {
    return nodes.getMin() / Math.max(1, nodes.getMax());
  }

  /** The greatest deviation of a node from the mean. */
  double deviationPercent() {
    double mean = nodes.getAverage();
    return 100 * Math.max(nodes.getMax() - mean, mean - nodes.getMin()) / mean;
  }
}
