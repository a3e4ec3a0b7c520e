/**
 * Chooses the order of inner joins by estimated cost: exhaustively for a few inputs, greedily
 * beyond, so that planning time is bounded.
 *
 * <p>Sources: G. Moerkotte and T. Neumann, "Analysis of Two Existing and One New Dynamic
 * Programming Algorithm for the Generation of Optimal Bushy Join Trees without Cross Products"
 * (VLDB 2006); L. Fegaras, "A New Heuristic for Optimizing Large Queries" (DEXA 1998) for the
 * greedy order. We enumerate connected subsets by their bit sets instead of by neighbourhoods: with
 * at most ten inputs that is as fast and simpler.
 *
 * <p>Outer joins, aggregates, graph expansions and searches keep their place, as inputs of a group
 * of inner joins. An order is changed only for an estimated gain of a fifth, so that plans do not
 * flip. Estimates come from samples taken at planning time, because statistics kept by commits
 * would slow writers, and those of a background job would be missing for the first plan.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.joinorder;

import org.jspecify.annotations.NullMarked;
