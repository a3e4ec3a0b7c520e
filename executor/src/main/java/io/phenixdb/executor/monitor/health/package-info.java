/**
 * The health of stored data: compression, unread rows, embedding drift and near-duplicates. {@link
 * io.phenixdb.executor.monitor.health.DataHealth} checks it in the background, retrains vector
 * indexes and clusters tables.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.monitor.health;

import org.jspecify.annotations.NullMarked;
