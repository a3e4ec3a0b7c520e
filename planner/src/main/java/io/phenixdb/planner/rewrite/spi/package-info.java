/**
 * Planning of queries and expressions as other parts of the planner ask for it: views, defaults,
 * checks, graph patterns.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.rewrite.spi;

import org.jspecify.annotations.NullMarked;
