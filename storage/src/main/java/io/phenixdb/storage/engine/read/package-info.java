/**
 * The readers of tables, vector indexes, text indexes and graphs, with their requests.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.engine.read;

import org.jspecify.annotations.NullMarked;
