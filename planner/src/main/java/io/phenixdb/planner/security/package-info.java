/**
 * Privileges and row policies.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.security;

import org.jspecify.annotations.NullMarked;
