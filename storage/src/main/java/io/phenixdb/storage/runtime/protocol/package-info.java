/**
 * The annotations that keep the messages between nodes independent of Java names. They depend on
 * nothing, so any type can carry them. docs/formats/shard-protocol.md says when each is needed.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.runtime.protocol;

import org.jspecify.annotations.NullMarked;
