/**
 * The binary encoding of values that nodes send each other. The encoding of a value follows from
 * its declared Java type; docs/formats/shard-protocol.md specifies it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.shard.wire;

import org.jspecify.annotations.NullMarked;
