/**
 * Turns the commits of a replication slot into the changes that logical replication sends.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.system.replication;

import org.jspecify.annotations.NullMarked;
