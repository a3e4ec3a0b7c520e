/**
 * What edges learn from use: the edges that led sessions from one row to the next, and the learner,
 * which takes what transactions have read and counts uses in transactions of its own; the rule is
 * in {@code pgm}. Uses the contract in {@code engine}, {@code catalog}, {@code pgm}, the rows of
 * {@code derived} and {@code journal}'s recorder of reads.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.database.learning;

import org.jspecify.annotations.NullMarked;
