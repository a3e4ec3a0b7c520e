/**
 * The accounting of the heap, which all databases, shards and servers of a process share. It uses
 * nothing else of the engine. The model is CockroachDB's tree of memory monitors, with one level.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.runtime.memory;

import org.jspecify.annotations.NullMarked;
