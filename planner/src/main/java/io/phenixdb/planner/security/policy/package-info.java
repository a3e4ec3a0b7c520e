/**
 * Row level security while a statement is planned: which policies concern a user and a table, as
 * conditions; and the scan that has them as a part.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.security.policy;

import org.jspecify.annotations.NullMarked;
