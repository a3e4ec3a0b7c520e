package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.wire.RouteReport;
import io.phenixdb.jdbc.wire.RoutingKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A connection's view of the cluster, built from the reports of the nodes. Confined to the
 * connection.
 */
final class ClusterView {
  private final TreeMap<Long, Integer> ring = new TreeMap<>();
  private final Map<Integer, RouteReport.Shard> shards = new HashMap<>();
  private long clock;
  private long catalogVersion = -1;

  /**
   * Takes in a report. The nodes of a shard are corrected by the node that served it last, so a
   * change of leader costs one relayed request.
   */
  void update(RouteReport report, int servedShard) {
    clock = Math.max(clock, report.clock());
    if (report.catalogVersion() > catalogVersion) {
      catalogVersion = report.catalogVersion();
      ring.clear();
      ring.putAll(report.ring());
    }
    for (RouteReport.Shard shard : report.shards()) {
      if (shard.number() == servedShard || !shards.containsKey(shard.number())) {
        shards.put(shard.number(), shard);
      }
    }
  }

  long clock() {
    return clock;
  }

  long catalogVersion() {
    return catalogVersion;
  }

  /** The one shard of all lists of parameter values; 0 if there are several or it is unknown. */
  int shardOf(RoutingKey key, List<? extends List<? extends @Nullable Object>> rows) {
    int shard = 0;
    for (List<? extends @Nullable Object> values : rows) {
      Map.Entry<Long, Integer> range = ring.floorEntry(key.position(values));
      if (range == null || (shard != 0 && shard != range.getValue())) {
        return 0;
      }
      shard = range.getValue();
    }
    return shard;
  }

  /** The nodes that serve a shard themselves: its leader, or for stale reads all its replicas. */
  List<String> nodesOf(int number, boolean stale) {
    RouteReport.Shard shard = shards.get(number);
    if (shard == null) {
      return List.of();
    }
    String leader = shard.leader();
    return stale ? shard.replicas() : leader == null ? List.of() : List.of(leader);
  }
}
