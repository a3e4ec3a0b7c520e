/**
 * What edges learn from use: the learner, which counts the uses that sessions report, inserts and
 * prunes shortcuts, and exports the counts. The rule is in {@code pgm}. Uses the contract in {@code
 * engine}, {@code catalog}, {@code pgm} and {@code table.learned}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.database.learning;

import org.jspecify.annotations.NullMarked;
