/**
 * A session's advisory locks, and the view of all locks. The lock manager is in storage.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.expression.lock;

import org.jspecify.annotations.NullMarked;
