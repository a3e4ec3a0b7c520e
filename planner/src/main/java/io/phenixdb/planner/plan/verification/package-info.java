/**
 * The list of the optimizer's rules, and the part of verification mode that needs no Calcite types:
 * coverage counts, the facts that are claimed of physical plans, and the check of those plans.
 *
 * <p>Sources: DuckDB's query verification, CockroachDB's costfuzz, Trino's PlanSanityChecker.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.plan.verification;

import org.jspecify.annotations.NullMarked;
