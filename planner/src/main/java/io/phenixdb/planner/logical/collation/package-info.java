/**
 * Applies collations to a bound query. Wherever texts with a linguistic collation are compared,
 * sorted or grouped, their collation keys take their place, so that no later step knows about
 * collations. The rules of derivation are those of PostgreSQL's manual, section "Collation
 * Support".
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.logical.collation;

import org.jspecify.annotations.NullMarked;
