/**
 * Faults of the nodes of a cluster while programs write: of their processes, disks and clocks, and
 * of the network between them. Everything stays on the loopback addresses and needs no privileges.
 */
@NullMarked
package io.phenixdb.torture.cluster;

import org.jspecify.annotations.NullMarked;
