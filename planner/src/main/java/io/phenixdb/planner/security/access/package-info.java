/**
 * Checks of privileges, made when a statement is planned: what it reads while its tables are looked
 * up ({@code AccessCheck}), what it changes once it is planned ({@code StatementAuthorization}).
 * Decisions come from the catalog's access control. Knows no Calcite type.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.security.access;

import org.jspecify.annotations.NullMarked;
