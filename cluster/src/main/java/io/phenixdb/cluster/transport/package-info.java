/**
 * Carries the AppendEntries requests of all Raft groups between two nodes on one stream. Ratis
 * builds and checks the requests, and its own streams take over in every irregular case.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.cluster.transport;

import org.jspecify.annotations.NullMarked;
