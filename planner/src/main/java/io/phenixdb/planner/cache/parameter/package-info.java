/**
 * Parameters whose values have another type than the statement infers: where that changes a result,
 * and the casts that give them their own type. Uses the parser and storage's types.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.cache.parameter;

import org.jspecify.annotations.NullMarked;
