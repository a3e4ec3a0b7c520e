/**
 * Access control: roles, privileges, owners and row policies.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl.access;

import org.jspecify.annotations.NullMarked;
