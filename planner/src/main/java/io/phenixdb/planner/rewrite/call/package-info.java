/**
 * Single calls that stand for others: PostgreSQL's spellings of functions that exist, and functions
 * that are made of them. A call of the syntax tree enters, one that the validator knows leaves.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.rewrite.call;

import org.jspecify.annotations.NullMarked;
