/**
 * Indexes from keys to the ids of row versions.
 *
 * <p>{@link io.phenixdb.storage.index.key.KeyEncoder} turns a key into bytes that sort as the key
 * does. Every index is a log-structured merge tree of such keys ({@link
 * io.phenixdb.storage.index.key.OrderedIndex}): immutable sorted runs in memory and in mapped
 * files. A unique key also has a hash table of its recent rows for point lookups. Uses {@code
 * batch}, {@code type}, {@code file} and {@code error}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.key;

import org.jspecify.annotations.NullMarked;
