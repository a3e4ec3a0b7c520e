/**
 * Runs generated statements in the engine, in the reference evaluator and in PostgreSQL, compares
 * the outcomes, and reduces each difference to a short script.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.sqltests.judge;

import org.jspecify.annotations.NullMarked;
