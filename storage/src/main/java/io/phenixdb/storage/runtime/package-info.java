/**
 * Files, scheduling, persistent maps and JSON.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.runtime;

import org.jspecify.annotations.NullMarked;
