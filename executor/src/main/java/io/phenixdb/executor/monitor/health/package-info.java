/**
 * The health of stored data: compression, unread rows, embedding drift, near-duplicates and rows
 * that are read together. {@link io.phenixdb.executor.monitor.health.DataHealth} checks it in the
 * background, retrains vector indexes and clusters tables.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.monitor.health;

import org.jspecify.annotations.NullMarked;
