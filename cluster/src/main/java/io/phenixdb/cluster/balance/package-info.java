/**
 * Decides the placement of the replicas and leaders of shards. A {@link
 * io.phenixdb.cluster.balance.ClusterState} and the time enter, and a {@link
 * io.phenixdb.cluster.balance.Step} leaves. Nothing here uses the network, a clock or Ratis.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.cluster.balance;

import org.jspecify.annotations.NullMarked;
