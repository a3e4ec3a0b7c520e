/**
 * The scheduler of periodic background work, and the ways in which threads yield to each other.
 * Uses nothing else of the database.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.runtime.schedule;

import org.jspecify.annotations.NullMarked;
