/**
 * Models that turn texts into vectors, for the SQL function EMBED.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.embeddings;

import org.jspecify.annotations.NullMarked;
