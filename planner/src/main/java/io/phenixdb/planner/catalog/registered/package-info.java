/**
 * The Java functions that a program has registered with a database, and how stored definitions
 * remember them. They are no part of the stored catalog.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.catalog.registered;

import org.jspecify.annotations.NullMarked;
