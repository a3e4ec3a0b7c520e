/**
 * The libraries that a program may leave out, and the error of a feature that needs one.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.runtime.library;

import org.jspecify.annotations.NullMarked;
