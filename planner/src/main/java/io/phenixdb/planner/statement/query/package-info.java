/**
 * From syntax trees to logical plans: one statement's binder, relations and cluster.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.query;

import org.jspecify.annotations.NullMarked;
