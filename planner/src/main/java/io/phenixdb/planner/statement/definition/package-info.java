/**
 * Binds stored definitions, writes the binder's findings into their texts, and finds the dependents
 * of an object. Nothing here resolves a name itself.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.definition;

import org.jspecify.annotations.NullMarked;
