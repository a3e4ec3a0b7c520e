/**
 * The adapter of full-text indexes: {@link
 * io.phenixdb.planner.optimizer.adapter.text.MatchedColumns} finds the index behind each MATCH, the
 * rules turn scans with one into searches of the index.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.adapter.text;

import org.jspecify.annotations.NullMarked;
