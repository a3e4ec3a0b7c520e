/**
 * The functions of network addresses.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.network;

import org.jspecify.annotations.NullMarked;
