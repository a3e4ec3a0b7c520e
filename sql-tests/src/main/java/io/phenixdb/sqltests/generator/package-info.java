/**
 * Draws schemas, rows and statements that combine all features of the engine. The same seed gives
 * the same statements. A statement is a tree of {@link io.phenixdb.sqltests.generator.Sql}, which
 * knows its spelling for each oracle and how it can be made simpler.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.sqltests.generator;

import org.jspecify.annotations.NullMarked;
