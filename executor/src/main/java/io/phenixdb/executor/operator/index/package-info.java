/**
 * Reads tables through their ordered and inverted indexes: turns conditions into ranges of keys,
 * chooses among indexes and a table scan by counting entries, and fetches the rows.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.index;

import org.jspecify.annotations.NullMarked;
