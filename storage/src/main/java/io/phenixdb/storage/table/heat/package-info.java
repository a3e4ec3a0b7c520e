/**
 * Heat: how often rows and segments are read, as one machine remembers it. Counts go in from the
 * read path without locks; what places rows, and people, take them out. Nothing here is needed to
 * answer a query. Uses {@code read} and the contract in {@code engine}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.table.heat;

import org.jspecify.annotations.NullMarked;
