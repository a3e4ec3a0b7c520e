/**
 * The values of PostgreSQL's extension ltree: label paths, and the patterns that match them.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.value.ltree;

import org.jspecify.annotations.NullMarked;
