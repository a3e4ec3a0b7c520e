/**
 * The reference evaluator: a slow, plain interpreter of bound statements, before any rewrite.
 *
 * <p>It takes one row at a time through nested loops, and runs a subquery anew for each outer row.
 * It shares the binder, the scalar functions and a full table scan with the engine, and nothing
 * else. Start reading at {@link io.phenixdb.sqltests.reference.Reference}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.sqltests.reference;

import org.jspecify.annotations.NullMarked;
