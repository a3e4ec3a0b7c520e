/**
 * Loads the SQL that the catalog stores. Apart from the entry for statements, this is the only
 * caller of the parser.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.syntax.stored;

import org.jspecify.annotations.NullMarked;
