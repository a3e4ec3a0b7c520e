package io.phenixdb.torture.shard;

/**
 * The costs of a transaction's steps, as measured by {@link Calibration}.
 *
 * @param clientMicros CPU time of one request in the client
 * @param statementMicros CPU time of one request in the server
 * @param entryMicros CPU time of one Raft entry, on its three voters together
 * @param callMicros CPU time of one call between nodes, on both together
 * @param searchMicros CPU time of a vector search for each group, with its call
 * @param hopsMicros the same for two hops
 * @param syncMicros the wait for one synced write
 * @param idleCoresPerReplica the CPU that a replica takes without any request
 */
record Costs(
    double clientMicros,
    double statementMicros,
    double entryMicros,
    double callMicros,
    double searchMicros,
    double hopsMicros,
    double syncMicros,
    double idleCoresPerReplica) {}
