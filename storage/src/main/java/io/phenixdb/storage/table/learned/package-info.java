/**
 * Writes the counts of learned edges in a transaction, and keeps them with their edges when those
 * are changed or deleted. Uses the contract in {@code engine} and the encodings of {@code search}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.table.learned;

import org.jspecify.annotations.NullMarked;
