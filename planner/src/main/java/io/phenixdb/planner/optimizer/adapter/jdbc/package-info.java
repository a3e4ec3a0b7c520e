/**
 * Foreign tables in plans, and the pushdown of filters, joins, aggregates, sorts and limits to
 * their sources. {@link io.phenixdb.planner.optimizer.adapter.jdbc.Pushdown} is the entry.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.adapter.jdbc;

import org.jspecify.annotations.NullMarked;
