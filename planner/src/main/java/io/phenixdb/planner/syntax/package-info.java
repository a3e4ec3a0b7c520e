/**
 * Reading and making the syntax trees of queries, for all that rewrite or plan them.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.syntax;

import org.jspecify.annotations.NullMarked;
