/**
 * Operators that choose between plans at run time.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.adaptive;

import org.jspecify.annotations.NullMarked;
