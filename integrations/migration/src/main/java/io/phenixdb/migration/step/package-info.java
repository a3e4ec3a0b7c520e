/**
 * The steps of a migration: plan, copy, follow, verify, cutover, rollback and the cleanup. They
 * connect a source with the target.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.migration.step;

import org.jspecify.annotations.NullMarked;
