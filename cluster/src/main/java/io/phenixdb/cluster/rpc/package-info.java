/**
 * Remote procedure calls between nodes. A {@link io.phenixdb.cluster.rpc.RpcConversation} lets two
 * nodes call each other's objects through Java interfaces, with callbacks and promise pipelining
 * (Liskov and Shrira, 1988). docs/formats/shard-protocol.md specifies the messages.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.cluster.rpc;

import org.jspecify.annotations.NullMarked;
