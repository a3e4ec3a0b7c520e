package io.phenixdb.jdbc;

/**
 * Where the successful keyed requests of a connection have run.
 *
 * @param straight on the leader of their shard, or on a replica for a read that may be stale
 * @param relayed on another node, or with a key whose shard the driver could not compute
 */
public record RoutingCounts(long straight, long relayed) {}
