/**
 * Advisory locks: locks on numbers whose meaning applications agree on.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.lock;

import org.jspecify.annotations.NullMarked;
