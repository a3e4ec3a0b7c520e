/**
 * Storage: types, batches, the log, transactions, segments, tiers, vector indexes and graphs. Knows
 * no SQL.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage;

import org.jspecify.annotations.NullMarked;
