/**
 * Implicit use of learned edges. It notes the vertices that a query returns, pairs them with the
 * earlier ones of their context, and hands the used edges to the engine when the transaction
 * commits.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.connection.learning;

import org.jspecify.annotations.NullMarked;
