/**
 * The executor: runs physical plans in batches, holds sessions and the database that they are
 * connected to.
 *
 * <p>Internal: not part of the public API, except {@link io.phenixdb.executor.EmbeddedDatabase}.
 */
@NullMarked
package io.phenixdb.executor;

import org.jspecify.annotations.NullMarked;
