/**
 * Operators that read tables: scans, lookups by key or index, system tables. Uses {@code operator}
 * and storage's readers.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.scan;

import org.jspecify.annotations.NullMarked;
