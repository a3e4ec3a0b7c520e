/**
 * The definitions of the tables in information_schema and sys. The planner resolves names against
 * them, and the executor supplies their rows. Pure data that uses only storage's types.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.catalog.system;

import org.jspecify.annotations.NullMarked;
